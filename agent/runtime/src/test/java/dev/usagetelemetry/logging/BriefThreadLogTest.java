package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class BriefThreadLogTest {

  @Test
  void writes_each_text_on_its_own_short_lived_thread() {
    List<Thread> writers = new ArrayList<>();
    var log =
        new BriefThreadLog(text -> {
          writers.add(Thread.currentThread());
          return Reach.LOG;
        });

    assertThat(log.write("one")).isEqualTo(Reach.LOG);
    assertThat(log.write("two")).isEqualTo(Reach.LOG);

    assertThat(writers)
        .hasSize(2)
        .noneMatch(Thread::isAlive)
        // Logs print the name, and some formats cut it after 15 characters.
        .allMatch(writer -> writer.getName().equals("usage-telemetry"))
        .doesNotContain(Thread.currentThread());
  }

  @Test
  void reaches_nobody_if_the_log_refuses_or_throws() {
    assertThat(new BriefThreadLog(text -> Reach.NOBODY).write("one")).isEqualTo(Reach.NOBODY);
    assertThat(
            new BriefThreadLog(
                    text -> {
                      throw new StackOverflowError();
                    })
                .write("one"))
        .isEqualTo(Reach.NOBODY);
  }

  @Test
  void skips_a_blocked_log_until_it_is_free() throws Exception {
    var blocked = new CompletableFuture<Reach>();
    var begun = new LinkedBlockingQueue<String>();
    var log =
        new BriefThreadLog(
            text -> {
              begun.add(text);
              return blocked.join();
            },
            Duration.ofMillis(50));

    try {
      assertThat(log.write("one")).isEqualTo(Reach.NOBODY);
      // On a busy machine, the thread may begin only after its deadline.
      assertThat(begun.take()).isEqualTo("one");
      assertThat(log.write("two")).isEqualTo(Reach.NOBODY);
    } finally {
      blocked.complete(Reach.LOG);
    }

    Awaitility.await().until(() -> log.write("three") == Reach.LOG);
    assertThat(begun).containsOnly("three");
  }
}
