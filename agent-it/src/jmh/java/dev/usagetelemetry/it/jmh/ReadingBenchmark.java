package dev.usagetelemetry.it.jmh;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.expression.Purpose;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.ProfileReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures how long a field takes to read many objects of a server: {@code mvn verify
 * -Dmeasure=readings}.
 *
 * <p>The first reading in a JVM counts: the agent reports once a day, and the JVM interprets that
 * code. A warm JVM shows the cost once the code is compiled.
 */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ReadingBenchmark {

  private static final String PROFILE =
      """
      {
        "id": "x", "product": "X",
        "capture": { "server": { "on": "exit of a.B.c()", "means": "started" } },
        "let": { "waiting": "sum(server.queues[where it.isOpen()].size())" },
        "message": { "queues": { "waiting": { "number": "waiting" } } }
      }
      """;

  /** Up to the most objects that a field may read. */
  @Param({"10", "1000", "100000", "1000000"})
  public int objects;

  private final CapturedObjects captured = new CapturedObjects();
  private final Server server = new Server(new ArrayList<>());
  private Map<String, List<Expr>> lets = Map.of();

  /** A server's queue. Its members are not public. */
  record Queue(boolean isOpen, int size) {}

  record Server(List<Queue> queues) {}

  /** Processor time, which does not grow on a busy machine as wall-clock time does. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Spent {
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    public long nanos;
    public long readings;
  }

  @Setup
  public void prepare() throws Exception {
    for (var i = 0; i < objects; i++) {
      server.queues().add(new Queue(i % 2 == 0, i));
    }
    var profile = ProfileReader.read(PROFILE);
    lets = profile.lets();
    captured.keep(profile.hooks().get(0), Server.class, server);
  }

  @Benchmark
  @BenchmarkMode(Mode.SingleShotTime)
  @Fork(7)
  @Warmup(iterations = 0)
  @Measurement(iterations = 1)
  public Object first(Spent spent) {
    return read(spent);
  }

  @Benchmark
  @BenchmarkMode(Mode.AverageTime)
  @Fork(1)
  @Warmup(iterations = 3, time = 1)
  @Measurement(iterations = 3, time = 1)
  public Object warm(Spent spent) {
    return read(spent);
  }

  /** The agent creates new readings for each report. */
  private Object read(Spent spent) {
    var begin = spent.threads.getCurrentThreadCpuTime();
    var readings =
        new Readings(
            Purpose.INTERNAL, lets, captured, Counts.NONE, type -> {}, () -> new Class<?>[0]);
    var waiting = readings.first(lets.get("waiting"), null);
    if (waiting == null) {
      throw new IllegalStateException("nothing was read");
    }
    spent.nanos += spent.threads.getCurrentThreadCpuTime() - begin;
    spent.readings++;
    return waiting;
  }

  /** Runs both benchmarks and prints the table of {@code contributing/performance.md}. */
  public static void main(String[] unused) throws RunnerException {
    var options = new OptionsBuilder().include(ReadingBenchmark.class.getName()).build();
    var results = byObjects(new Runner(options).run());
    System.out.printf(
        "%n| objects | first time | when warm | of one object |%n|---|---|---|---|%n");
    results.forEach((objects, nanos) ->
        System.out.printf(
            Locale.ROOT,
            "| %,d | %,.1f ms | %,.3f ms | %,.0f ns |%n",
            objects,
            nanos.get("first") / 1e6,
            nanos.get("warm") / 1e6,
            nanos.get("warm") / objects));
  }

  private static Map<Integer, Map<String, Double>> byObjects(Collection<RunResult> results) {
    var nanos = new TreeMap<Integer, Map<String, Double>>();
    for (var result : results) {
      var name = result.getParams().getBenchmark();
      nanos
          .computeIfAbsent(
              Integer.valueOf(result.getParams().getParam("objects")), objects -> new TreeMap<>())
          .put(name.substring(name.lastIndexOf('.') + 1), middle(result));
    }
    return nanos;
  }

  /** Processor time of one reading, the median of all iterations. */
  private static double middle(RunResult result) {
    var each =
        result.getBenchmarkResults().stream()
            .flatMap(fork -> fork.getIterationResults().stream())
            .map(IterationResult::getSecondaryResults)
            .mapToDouble(spent -> spent.get("nanos").getScore() / spent.get("readings").getScore())
            .sorted()
            .toArray();
    return each[each.length / 2];
  }
}
