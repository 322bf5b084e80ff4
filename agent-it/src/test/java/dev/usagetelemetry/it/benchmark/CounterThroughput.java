package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Compares the throughput of a real server with a counter on each request, and of the same server
 * without it: {@code mvn verify -Dmeasure=counters}. Both run at once and get the load in turns, so
 * that the machine's moods hit both. Two JVMs never compile alike, so several pairs of them are
 * started.
 */
public final class CounterThroughput {

  private static final int STARTS = Integer.getInteger("counters.starts", 4);
  private static final int WARM_UP_TURNS = 40;
  private static final int TURNS = 40;
  private static final Duration TURN = Duration.ofMillis(250);

  private record Target(RealServer server, Supplier<Load> load) {}

  private interface Setup {
    Target in(Path directory) throws IOException;
  }

  private CounterThroughput() {}

  /** Prints a table. Its noise is far larger than a counter, so no document has it. */
  public static void main(String[] unused) throws IOException {
    var rows =
        List.of(
            row("org.apache.catalina.connector.CoyoteAdapter.service", CounterThroughput::tomcat),
            row("kafka.server.KafkaApis.handle", CounterThroughput::kafka));
    System.out.printf(
        "%n| server | requests a second | with the counter | each pair of servers |%n|---|---|---|---|%n");
    rows.forEach(System.out::println);
  }

  private static Target tomcat(Path directory) throws IOException {
    var tomcat = new Tomcat(Run.newest("tomcat"), directory).deploy("load", WebArchive.running());
    return new Target(tomcat, () -> new Load.Http(URI.create(tomcat.url() + "/load/index.html")));
  }

  private static Target kafka(Path directory) throws IOException {
    var kafka = Kafka.alone(Run.newest("kafka").version(), directory);
    return new Target(kafka, () -> new Load.Records(kafka.bootstrap()));
  }

  private static String row(String method, Setup setup) throws IOException {
    var rates = new ArrayList<Double>();
    var ratios = new ArrayList<Double>();
    var ofEachStart = new ArrayList<String>();
    var name = "";
    for (var start = 0; start < STARTS; start++) {
      var folder = Files.createTempDirectory(Built.target(), "counters");
      var plain = setup.in(folder.resolve("plain"));
      var counting = setup.in(folder.resolve("counting"));
      name = plain.server().id() + " " + plain.server().version();
      try (var without = start(plain.server(), "");
          var with =
              start(counting.server(), "profiles=" + profile(counting.server(), method, folder));
          var onPlain = plain.load().get();
          var onCounting = counting.load().get()) {
        var before = ratios.size();
        takeTurns(onPlain, onCounting, rates, ratios);
        ofEachStart.add(percent(Spread.of(ratios.subList(before, ratios.size())).middle()));
        requireCounted(with, folder);
        without.terminate();
      }
    }
    var all = Spread.of(ratios);
    return String.format(
        Locale.ROOT,
        "| %s | %,.0f | %s %% (%s to %s) | %s |",
        name,
        Spread.of(rates).middle(),
        percent(all.middle()),
        percent(all.low()),
        percent(all.high()),
        String.join(", ", ofEachStart));
  }

  private static void takeTurns(Load plain, Load counting, List<Double> rates, List<Double> ratios)
      throws IOException {
    for (var turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
      var isPlainFirst = turn % 2 == 0;
      var first = (isPlainFirst ? plain : counting).rateOver(TURN);
      var second = (isPlainFirst ? counting : plain).rateOver(TURN);
      if (turn >= 0) {
        rates.add(isPlainFirst ? first : second);
        ratios.add(isPlainFirst ? second / first : first / second);
      }
    }
  }

  private static JavaProcess start(RealServer server, String settings) throws IOException {
    var process = server.command().withJvmDefaults().agent(settings).start();
    server.awaitUp(process);
    return process;
  }

  /** The built-in profile with one more counter. */
  private static Path profile(RealServer server, String method, Path folder) throws IOException {
    var capture = "\"answered\": { \"on\": \"entry of " + method + "(..)\", \"keep\": \"count\" },";
    return Files.writeString(
        folder.resolve("counting.json"),
        Files.readString(new ServerFolder(server.id()).profile())
            .replace("\"capture\": {", "\"capture\": {" + capture)
            .replace(
                "\"message\": {", "\"message\": { \"answered\": { \"count\": \"answered\" },"));
  }

  private static void requireCounted(JavaProcess server, Path folder) throws IOException {
    var message = AgentTool.in(folder).run("preview", server.pidOfJvm()).out();
    if (Receiver.parse(message).path("answered").asLong(0) < 10_000) {
      throw new IllegalStateException("the requests were not counted: " + message);
    }
  }

  private static String percent(double ratio) {
    return String.format(Locale.ROOT, "%.1f", 100 * ratio);
  }
}
