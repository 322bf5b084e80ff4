package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.AgentThread;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReadingRunnerTest {

  /** For readings that return, so no test waits this long. */
  private static final Duration LONG = Wait.TIMEOUT;

  /** For readings that are stuck, so the tests wait this long. */
  private static final Duration SHORT = Duration.ofMillis(300);

  private final CountDownLatch lock = new CountDownLatch(1);
  private final Map<String, Callable<Integer>> readings = new LinkedHashMap<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();

  @AfterEach
  void release_stuck_readers() {
    lock.countDown();
  }

  @Test
  void leaves_out_only_the_readings_that_fail() {
    readings.put("tag", () -> 1);
    readings.put("cluster", () -> Integer.parseInt("secret"));
    readings.put(
        "database",
        () -> {
          throw new StackOverflowError();
        });
    readings.put("projections", () -> 2);

    assertThat(collect(LONG, LONG))
        .containsExactly(Map.entry("tag", 1), Map.entry("projections", 2));
    assertThat(leftOut)
        .containsExactly(
            Map.entry("cluster", "threw java.lang.NumberFormatException"),
            Map.entry("database", "threw java.lang.StackOverflowError"));
  }

  @Test
  void a_late_reading_is_told_to_end_and_does_not_prevent_the_next_one() {
    var ended = new CompletableFuture<Boolean>();
    readings.put(
        "cluster",
        () -> {
          while (!AgentThread.isCancelled()) {
            Thread.onSpinWait();
          }
          ended.complete(Thread.currentThread().isInterrupted());
          return 1;
        });
    readings.put("database", () -> 2);

    // On a busy machine, the second reading may be late too.
    Wait.patiently()
        .untilAsserted(() -> {
          leftOut.clear();
          assertThat(collect(SHORT, LONG)).containsOnlyKeys("database");
        });
    assertThat(leftOut).containsExactly(Map.entry("cluster", "took too long"));
    assertThat(ended).succeedsWithin(LONG).as("interrupted").isEqualTo(false);
  }

  @Test
  void starts_no_reading_after_the_overall_deadline() {
    var begun = new AtomicInteger();
    readings.put("cluster", this::stuck);
    readings.put("projections", begun::incrementAndGet);

    assertThat(collect(LONG, SHORT)).isEmpty();
    assertThat(leftOut).containsOnlyKeys("cluster", "projections");
    assertThat(begun).hasValue(0);
  }

  @Test
  void starts_a_stuck_reading_again_only_when_it_has_ended_and_ignores_its_late_result() {
    var begun = new AtomicInteger();
    readings.put(
        "cluster",
        () -> {
          var turn = begun.incrementAndGet();
          lock.await();
          return turn;
        });
    var runner = new ReadingRunner(SHORT, LONG, SwallowedErrors.discarding());

    assertThat(runner.collect(readings, leftOut)).isEmpty();
    Wait.patiently().until(() -> begun.get() > 0);
    assertThat(runner.collect(readings, leftOut)).isEmpty();
    assertThat(leftOut).containsEntry("cluster", "is still being read for an earlier report");
    assertThat(begun).hasValue(1);

    lock.countDown();
    var results =
        Wait.patiently().until(() -> runner.collect(readings, leftOut), read -> !read.isEmpty());
    // On a busy machine, the second turn may be late too.
    assertThat(results.get("cluster")).isGreaterThan(1).isEqualTo(begun.get());
  }

  /** {@code AgentThreadTest} has the traits of such a thread. */
  @Test
  void reads_on_a_thread_of_the_agent_that_ends() {
    var runner = new ReadingRunner(LONG, LONG, SwallowedErrors.discarding());
    Callable<Thread> reading = Thread::currentThread;

    var reader = runner.collect(Map.of("cluster", reading), leftOut).get("cluster");

    assertThat(reader).isInstanceOf(AgentThread.class);
    assertThat(reader.getName()).isEqualTo("usage-telemetry-reader");
    Wait.patiently().until(() -> !reader.isAlive());
  }

  @Test
  void an_interrupted_caller_leaves_out_the_rest_and_stays_interrupted() {
    var caller = Thread.currentThread();
    readings.put("tag", () -> 1);
    readings.put(
        "cluster",
        () -> {
          caller.interrupt();
          return stuck();
        });
    readings.put("database", () -> 2);

    assertThat(collect(LONG, LONG)).containsOnlyKeys("tag");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(leftOut).containsOnlyKeys("cluster", "database");
  }

  private Map<String, Integer> collect(Duration each, Duration inAll) {
    return new ReadingRunner(each, inAll, SwallowedErrors.discarding()).collect(readings, leftOut);
  }

  private int stuck() throws InterruptedException {
    lock.await();
    return 1;
  }
}
