package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** An agent, or none, that a JVM starts with. No agent has an address to send to. */
enum ComparedAgent {
  NOTHING("no agent"),
  EMPTY("an agent that does nothing"),
  TRANSFORMER("a transformer that changes nothing"),
  OURS("this agent"),
  AGENTLIB("this agent with `-agentlib`"),
  JMX_EXPORTER("Prometheus jmx_exporter", "io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1"),
  ELASTIC("Elastic APM", "co.elastic.apm:elastic-apm-agent:1.55.1"),
  OPENTELEMETRY("OpenTelemetry", "io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0");

  private final String title;
  private final String coordinates;

  ComparedAgent(String title) {
    this(title, "");
  }

  ComparedAgent(String title, String coordinates) {
    this.title = title;
    this.coordinates = coordinates;
  }

  /** Its name, with the version if others publish it. */
  String title() {
    return coordinates.isEmpty()
        ? title
        : title + " " + coordinates.substring(coordinates.lastIndexOf(':') + 1);
  }

  /** Whether a start takes seconds longer, which one pair of starts is enough to show. */
  boolean isHeavy() {
    return this == ELASTIC || this == OPENTELEMETRY;
  }

  /** The JVM options that attach it. */
  String[] options() throws IOException {
    return switch (this) {
      case NOTHING -> new String[0];
      case EMPTY -> new String[] {"-javaagent:" + example("EmptyAgent")};
      case TRANSFORMER -> new String[] {"-javaagent:" + example("IdleTransformerAgent")};
      case AGENTLIB -> new String[] {"-agentlib:instrument=" + Built.agent()};
      case OURS -> new String[] {"-javaagent:" + Built.agent()};
      case JMX_EXPORTER -> new String[] {"-javaagent:" + jar() + "=" + address() + ":" + rules()};
      case ELASTIC ->
          options(
              "elastic.apm.", "disable_send=true", "central_config=false", "cloud_provider=NONE");
      case OPENTELEMETRY ->
          options("otel.", "traces.exporter=none", "metrics.exporter=none", "logs.exporter=none");
    };
  }

  private static Path example(String name) throws IOException {
    return AgentJar.fromJava8On("com.example.program." + name);
  }

  private String[] options(String prefix, String... settings) throws IOException {
    return Stream.concat(
            Stream.of("-javaagent:" + jar()), Stream.of(settings).map(each -> "-D" + prefix + each))
        .toArray(String[]::new);
  }

  /** The exporter only listens: Prometheus connects to it. */
  private static String address() {
    return "127.0.0.1:" + Ports.free(1).get(0);
  }

  /** Exports all beans, like the beginning of its documentation. */
  private static Path rules() throws IOException {
    return Files.write(
        Built.target().resolve("jmx-exporter.yaml"), List.of("rules:", "- pattern: .*"));
  }

  /** Fetched once. */
  private Path jar() throws IOException {
    try (var jars = Files.list(Artifacts.folder("attached-" + name(), coordinates))) {
      var artifact = coordinates.split(":", -1)[1];
      return jars.filter(jar -> jar.getFileName().toString().startsWith(artifact))
          .findFirst()
          .orElseThrow();
    }
  }
}
