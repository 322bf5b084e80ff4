package dev.usagetelemetry.it.jmh;

import dev.usagetelemetry.it.benchmark.PerformancePage;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures a counter as a server has it, woven by the built agent, beside other counters: {@code
 * mvn verify -Dmeasure=counters}. All threads share one counter.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class CounterBenchmark {

  private static final String PROFILE =
      """
      {
        "id": "x", "product": "X",
        "capture": {
          "server": { "on": "exit of a.B.c()", "means": "started" },
          "plain": { "on": "entry of SERVER.deliver()", "keep": "count" },
          "byToken": { "on": "entry of SERVER.connect(..)", "take": "argument 1", "keep": "count" },
          "byField": { "on": "entry of SERVER.accept()", "take": "this.protocol", "keep": "count" },
          "byClass": { "on": "entry of SERVER.execute(..)", "take": "argument 1.class", "keep": "count" },
          "open": { "on": "entry of SERVER.open()", "until": "entry of SERVER.close()", "keep": "peak" }
        },
        "message": {
          "byClass": { "tally": "byClass", "of": { "SERVER": "Server" }, "else": "Other" },
          "byToken": { "tally": "byToken", "of": { "OLD": "Old", "NEW": "New" } },
          "byField": { "tally": "byField", "of": { "OLD": "Old", "NEW": "New" } }
        }
      }
      """;

  enum Protocol {
    OLD,
    NEW
  }

  /** Its methods do nothing but what the agent weaves into them. */
  static final class Server {
    Protocol protocol = Protocol.NEW;

    void deliver() {}

    void connect(Protocol by) {}

    void accept() {}

    void execute(Object command) {}

    void open() {}

    void close() {}
  }

  private final Server server = new Server();
  private final LongAdder adder = new LongAdder();
  private final Counter micrometer = new SimpleMeterRegistry().counter("deliveries");
  private final LongCounter openTelemetry =
      SdkMeterProvider.builder()
          .registerMetricReader(InMemoryMetricReader.create())
          .build()
          .get("server")
          .counterBuilder("deliveries")
          .build();

  /** A server has counters of all kinds, and the compiler sees them all at one call site. */
  @Setup
  public void useEveryKind() throws ClassNotFoundException {
    Class.forName("java.lang.UsageTelemetryDispatcher"); // fails if nothing was woven
    for (var i = 0; i < 100_000; i++) {
      count();
      countByToken();
      countByTokenOfField();
      countByClass();
      peakUpAndDown();
    }
  }

  @Benchmark
  public void longAdder() {
    adder.increment();
  }

  @Benchmark
  public void micrometer() {
    micrometer.increment();
  }

  @Benchmark
  public void openTelemetry() {
    openTelemetry.add(1);
  }

  @Benchmark
  public void count() {
    server.deliver();
  }

  @Benchmark
  public void countByToken() {
    server.connect(server.protocol);
  }

  @Benchmark
  public void countByTokenOfField() {
    server.accept();
  }

  @Benchmark
  public void countByClass() {
    server.execute(server);
  }

  @Benchmark
  public void peakUpAndDown() {
    server.open();
    server.close();
  }

  /**
   * Runs with one and with two threads, and writes the table of {@code
   * contributing/performance.md}.
   *
   * @param arguments the agent's jar
   */
  public static void main(String[] arguments) throws IOException, RunnerException {
    var profile = Files.createTempFile("counters", ".json");
    Files.writeString(profile, PROFILE.replace("SERVER", Server.class.getName()));
    Map<String, String> rows = new TreeMap<>();
    for (var threads = 1; threads <= 2; threads++) {
      var options =
          new OptionsBuilder()
              .include(CounterBenchmark.class.getName())
              .threads(threads)
              .addProfiler(GCProfiler.class)
              .jvmArgsAppend("-javaagent:" + arguments[0] + "=profiles=" + profile)
              .shouldFailOnError(true);
      for (var result : new Runner(options.build()).run()) {
        var cells =
            String.format(
                Locale.ROOT,
                " %.1f ns | %.0f |",
                result.getPrimaryResult().getStatistics().getPercentile(50),
                result.getSecondaryResults().get("gc.alloc.rate.norm").getScore());
        rows.merge(words(result.getPrimaryResult().getLabel()), cells, String::concat);
      }
    }
    Files.delete(profile);
    var table =
        new StringBuilder("| one call, median | one thread | bytes | two threads | bytes |\n");
    table.append("|---|---|---|---|---|\n");
    rows.forEach((name, cells) -> table.append("| " + name + " |" + cells + "\n"));
    System.out.print("\n" + table);
    PerformancePage.write("counters", table.toString());
  }

  private static String words(String benchmark) {
    return switch (benchmark) {
      case "longAdder" -> "a bare `LongAdder`";
      case "micrometer" -> "Micrometer's counter";
      case "openTelemetry" -> "OpenTelemetry's counter";
      default -> "a " + benchmark.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
    };
  }
}
