package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An agent, or none, that a JVM starts with. No agent has an address to send to. */
enum ComparedAgent {
  NOTHING("no agent"),
  /** The baseline: no agent that weaves can cost less, since the JVM passes each class to it. */
  TRANSFORMER("a transformer that changes nothing"),
  OURS("this agent"),
  JMX_EXPORTER("Prometheus jmx_exporter", "io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1");

  static final List<ComparedAgent> COMPARED = List.of(OURS, NOTHING, JMX_EXPORTER);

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

  /** The JVM options that attach it. */
  String[] options(Program program) throws IOException {
    return switch (this) {
      case NOTHING -> new String[0];
      case TRANSFORMER ->
          new String[] {
            "-javaagent:" + AgentJar.fromJava8On("com.example.program.IdleTransformerAgent")
          };
      case OURS -> new String[] {"-javaagent:" + program.agent()};
      case JMX_EXPORTER -> new String[] {exporterAt(address())};
    };
  }

  /** The JVM option that attaches the exporter, which only listens: Prometheus connects to it. */
  static String exporterAt(String address) throws IOException {
    return "-javaagent:" + JMX_EXPORTER.jar() + "=" + address + ":" + rules();
  }

  /** A free port on loopback, with its host. */
  static String address() {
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
