package dev.usagetelemetry.count;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeakCounterTest {

  private final PeakCounter peak = new PeakCounter();

  @Test
  void equals_a_plain_level_whichever_thread_goes_up_or_down() throws Exception {
    var threads = Stream.generate(Executors::newSingleThreadExecutor).limit(5).toList();
    var random = new Random(51);
    long level = 0;
    long highest = 0;
    try {
      for (var step = 0; step < 3000; step++) {
        var thread = threads.get(random.nextInt(threads.size()));
        var action = random.nextInt(41);
        if (action == 40) {
          assertThat(peak.read(true)).isEqualTo(highest);
          highest = level;
        } else {
          thread.submit(action < 20 ? (Runnable) peak::raise : peak::lower).get();
          level = action < 20 ? level + 1 : Math.max(level - 1, 0);
          highest = Math.max(highest, level);
        }
        assertThat(peak.read(false)).isEqualTo(highest);
      }
    } finally {
      threads.forEach(ExecutorService::shutdown);
    }
  }

  @Test
  void never_exceeds_what_was_open_at_once_and_loses_no_way_down() throws Exception {
    var room = new Semaphore(3);
    var threads = Executors.newFixedThreadPool(8);
    var visitors = new ArrayList<Future<?>>();
    try {
      for (var i = 0; i < 8; i++) {
        visitors.add(threads.submit(() -> visit(room)));
      }
      for (var visitor : visitors) {
        visitor.get();
      }
    } finally {
      threads.shutdown();
    }
    assertThat(peak.read(true)).isBetween(1L, 3L);
    assertThat(peak.read(true)).isZero();
  }

  private void visit(Semaphore room) {
    for (var i = 0; i < 50_000; i++) {
      room.acquireUninterruptibly();
      peak.raise();
      peak.lower();
      room.release();
    }
  }
}
