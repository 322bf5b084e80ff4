package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.OldJava;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** A real server, with one instance for each agent. */
record ServerProgram(String id, String title, String saysWhenUp, Map<ComparedAgent, Server> servers)
    implements Program {

  /** A prepared server, so that only its start is measured. */
  interface Server {
    JavaCommand command() throws IOException;
  }

  static ServerProgram tomcat(Place place, Path directory) throws IOException {
    var version =
        place.feature() < Benchmark.USUAL_JDK
            ? OldJava.of("tomcat").orElseThrow().version()
            : Run.newest("tomcat").version();
    var run = new Run(version, place.feature(), place.jdk());
    var servers = new EnumMap<ComparedAgent, Server>(ComparedAgent.class);
    for (var attached : ComparedAgent.values()) {
      var tomcat = new Tomcat(run, directory.resolve("tomcat-" + attached));
      servers.put(attached, () -> tomcat.bootstrap("start"));
    }
    return new ServerProgram("tomcat", "Tomcat " + version, "Server startup", servers);
  }

  static ServerProgram kafka(Path directory) throws IOException {
    var version = Run.newest("kafka").version();
    var servers = new EnumMap<ComparedAgent, Server>(ComparedAgent.class);
    for (var attached : ComparedAgent.values()) {
      // The benchmark kills Kafka. Its next start waits until the session of the killed broker has
      // timed out, which takes 9 s by default.
      var kafka =
          Kafka.alone(version, directory.resolve("kafka-" + attached))
              .set("broker.heartbeat.interval.ms", "500")
              .set("broker.session.timeout.ms", "1000");
      servers.put(attached, kafka::command);
    }
    return new ServerProgram("kafka", "Kafka " + version, "Kafka Server started", servers);
  }

  @Override
  public JavaCommand command(ComparedAgent attached) throws IOException {
    return Objects.requireNonNull(servers.get(attached)).command();
  }
}
