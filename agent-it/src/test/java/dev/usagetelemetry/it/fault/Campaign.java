package dev.usagetelemetry.it.fault;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs the courses of a family and gives JUnit a test for each fault. A few courses run at a time,
 * since a course mostly waits.
 */
public final class Campaign {

  /** For each of the JVMs that run tests in parallel. */
  private static final int AT_A_TIME = 2;

  private Campaign() {}

  /** A test for each fault of these courses, in order. */
  public static Stream<DynamicTest> of(String family, List<FaultSequence> courses)
      throws IOException {
    Verdicts.clear(family);
    var threads = Executors.newFixedThreadPool(AT_A_TIME);
    return courses.stream().map(sequence -> begin(family, sequence, threads)).toList().stream()
        .flatMap(tests -> tests)
        .onClose(threads::shutdownNow);
  }

  private static Stream<DynamicTest> begin(
      String family, FaultSequence sequence, ExecutorService threads) {
    var verdicts = threads.submit(() -> run(family, sequence));
    return sequence.faults().stream()
        .map(fault ->
            DynamicTest.dynamicTest(
                fault, () -> verdicts.get(20, TimeUnit.MINUTES).assertPassed(fault)));
  }

  /** A host that ends badly may have felt any of its faults, even one that seemed to pass. */
  private static Verdicts run(String family, FaultSequence sequence) throws IOException {
    var verdicts = new Verdicts(family, sequence.faults());
    try {
      sequence.run(verdicts);
    } catch (Throwable how) {
      for (var fault : sequence.faults()) {
        verdicts.failed(fault, how);
      }
    }
    return verdicts;
  }
}
