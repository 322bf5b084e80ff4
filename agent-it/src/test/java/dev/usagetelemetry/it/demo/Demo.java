package dev.usagetelemetry.it.demo;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The demo: runs a real Kafka broker with the agent, and shows what its operator sees and what
 * arrives at an endpoint. It ends with what each side gets out of it. Stops everything that it
 * starts.
 */
public final class Demo {

  private static final Pattern ENTRY = Pattern.compile("(?m)^(?=\\[\\d{4}-)");

  /** It has deprecated requests, and an advisory. */
  private static final String OLD = "3.9.1";

  private static final Pattern ANSWERS =
      Pattern.compile("(?s)<figure class=\"(?:removals|exposure)\">.*?(?:<details>|</figure>)");

  private final Path directory;

  private Demo(Path directory) {
    this.directory = directory;
  }

  /** Runs the demo. */
  public static void main(String[] args) throws Exception {
    new Demo(Files.createTempDirectory(Built.target(), "demo")).run();
  }

  private void run() throws Exception {
    var version = TestedVersions.newest("kafka");
    say("Fetching Apache Kafka " + version + " (once)");
    Kafka.classPath(version);
    // Meanwhile, since the brokers mostly wait.
    var fleet = new FutureTask<>(this::publishFleet);
    new Thread(fleet).start();

    try (var receiver = Receiver.ofTheAgent(new JavaCommand(directory), directory)) {
      var port = URI.create(receiver.url()).getPort();
      say("Started a receiver: java -jar usage-telemetry-agent.jar receive --port " + port);
      demonstrateSending(version, receiver);
      demonstrateOptOut(version, receiver);
    }
    var page = demonstrateBothSides();
    say("The same page for a synthetic fleet of 2,000 nodes, which hides groups of fewer than 20");
    var ofFleet = fleet.get();
    System.out.println(answers(ofFleet));
    say("All stopped. Kafka itself is unchanged; its logs are in " + directory);
    say("The vendor's page for that one broker: " + page.toUri());
    say("The same for a synthetic fleet: " + ofFleet.toUri());
  }

  private void demonstrateSending(String version, Receiver receiver) throws Exception {
    var kafka = broker(version, "sending");
    say(
        "Starting the broker with -javaagent in JAVA_TOOL_OPTIONS; first report after 3 s, not 1"
            + " h");
    try (var process = kafka.start(settings(receiver))) {
      awaitLog(kafka, "Sending usage telemetry");
      say("What the operator sees in Kafka's server.log");
      System.out.println(ownLines(kafka));
      var first = receiver.awaitAny();
      say("What arrived at the receiver");
      System.out.println(first);

      say("A user creates a topic; the next message counts it but does not name it");
      try (var clients = new KafkaClients(kafka.bootstrap())) {
        clients.createTopic("a-name-that-nobody-needs-to-know");
      }
      var next = receiver.awaitNext("{topics: {count: 1}}");
      System.out.println(next.toString().replaceAll(".*(\"topics\":.*)}", "  ... $1"));
      say("Stopping the broker");
      process.terminate();
    }
  }

  private void demonstrateOptOut(String version, Receiver receiver) throws Exception {
    var kafka = broker(version, "opted-out").variable("KAFKA_TELEMETRY_OPTOUT", "true");
    say("Starting a broker whose operator has set KAFKA_TELEMETRY_OPTOUT=true");
    var before = receiver.bodies().size();
    try (var process = kafka.start(settings(receiver))) {
      awaitLog(kafka, "Usage telemetry, not sent");
      System.out.println(ownLines(kafka));
      say("Messages that arrived meanwhile: " + (receiver.bodies().size() - before));
      process.terminate();
    }
  }

  private Path demonstrateBothSides() throws Exception {
    say(
        "Starting a collector that knows three advisories, and Kafka "
            + OLD
            + " with notices=true");
    var kafka = broker(OLD, "collected");
    try (var collector = CollectorJar.start(directory.resolve("collector"), advisories())) {
      var settings = "first-report=PT1S,interval=PT2S,notices=true,endpoint=" + collector.url();
      try (var process = kafka.start(settings)) {
        say("An old client sends a request that Kafka 4 no longer takes");
        KafkaClients.sendDeprecatedRequest(kafka.bootstrap());
        awaitLog(kafka, "uses a deprecated feature");
        awaitLog(kafka, "is affected by");
        collector.awaitMessages(kafka.serverLog().split("Sending usage telemetry", -1).length - 1);
        say("What the operator gets, in server.log");
        ownLines(kafka)
            .lines()
            .filter(line -> line.contains("Usage telemetry: "))
            .forEach(System.out::println);
        process.terminate();
      }
      var page = collector.publish(advisories());
      say("What the vendor gets, on the page");
      System.out.println(answers(page));
      return page;
    }
  }

  private Path publishFleet() throws IOException {
    var fleet = directory.resolve("fleet");
    CollectorJar.command(
            fleet, "fleet", "--products=kafka", "--nodes=2000", "--days=14", "--to=days")
        .succeed();
    CollectorJar.command(fleet, "publish", "--data=days", "--to=page", advisories()).succeed();
    return fleet.resolve("page/index.html");
  }

  private static String advisories() {
    var module = Built.target().resolveSibling("src/test/resources");
    return "--advisories=kafka=" + module.resolve("demo/kafka-advisories.json");
  }

  /** The page's verdicts and its exposure, as plain text. */
  private static String answers(Path page) throws IOException {
    return ANSWERS
        .matcher(Files.readString(page))
        .results()
        .map(
            part ->
                part.group().replace("\n<div>", "\n    ").replaceAll("</t[dh]>|</b><p>|<p>", " "))
        .map(part -> part.replaceAll("<[^>]*>", "").replaceAll("\n\\s*\n", "\n"))
        .collect(Collectors.joining("\n"));
  }

  private Kafka broker(String version, String name) throws IOException {
    return Kafka.alone(version, directory.resolve(name))
        .variable("USAGE_TELEMETRY_COMPANY", "Example Ltd")
        .variable("USAGE_TELEMETRY_MORE_INFORMATION", "https://example.com/telemetry");
  }

  private static String settings(Receiver receiver) {
    return "first-report=PT3S,interval=PT3S,endpoint=" + receiver.url();
  }

  private static void awaitLog(Kafka kafka, String text) {
    Wait.until(() -> kafka.serverLog().contains(text));
  }

  /** The agent's records in Kafka's log. */
  private static String ownLines(Kafka kafka) throws IOException {
    var own = new StringBuilder();
    for (var entry : ENTRY.split(kafka.serverLog(), -1)) {
      if (entry.contains("(usage.telemetry)")) {
        own.append(entry);
      }
    }
    return own.toString();
  }

  private static void say(String what) {
    System.out.println("\n>>> " + what);
  }
}
