package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the agent keeps of built-in servers that programs commonly embed. A stopped Spring Boot or
 * ZooKeeper stays in the heap even without the agent, so for these two only the values are tested.
 */
class EmbeddedServersIT {

  /** Messages are read from the console, since Hazelcast without its own report opts out. */
  private static final String SETTINGS = "first-report=PT1S,interval=PT1S,console=always";

  private static final Pattern MESSAGE = Pattern.compile("(?ms)^\\{$.*?^}$");

  @TempDir Path directory;

  private Run run;
  private String classPath;

  @ParameterizedTest
  @CsvSource({
    "activemq, ActiveMq, 17",
    "artemis, Artemis, 17",
    "dropwizard, Dropwizard, 17",
    "grpc, Grpc, 17",
    "h2, H2, 17",
    "hazelcast, Hazelcast, 17",
    "helidon, Helidon, 21",
    "jetty, Jetty, 17",
    "kafka, Kafka, 17",
    "micronaut, Micronaut, 25",
    "netty, Netty, 17",
    "netty, NettyEpoll, 17",
    "pekko-http, Pekko, 17",
    "solr, Solr, 17",
    "spark, Spark, 17",
    "spring-boot, SpringBoot, 17",
    "tomcat, Tomcat, 17",
    "undertow, Undertow, 17",
    "vertx, Vertx, 17",
    "zookeeper, ZooKeeper, 17"
  })
  void a_dropped_server_keeps_its_values_and_a_stopped_one_is_collected(
      String id, String name, int lowestJava) throws Exception {
    var program = name + "Program";
    run = Run.newest(id).within(lowestJava, 25);
    var libraries = libraries(id, run.version());
    var sources = List.of("embedded/Embedding.java", "embedded/" + program + ".java");
    var classes =
        ClientSources.compile(run.jdk(), libraries, sources, directory.resolve("classes"));
    classPath = classes + File.pathSeparator + libraries;

    try (var process = start(command(program).agent(SETTINGS))) {
      var whileKept = nextFields(process);
      process.say("drop");
      process.awaitOnConsole("Its object is ");

      assertThat(whileKept).anyMatch(field -> field.startsWith("configuration."));
      assertThat(nextFields(process)).containsAll(whileKept);
      assertThat(process.console()).doesNotContain("fields are missing from now on");
    }
    try (var process = start(command(program).agent(SETTINGS))) {
      nextFields(process);
      if (!isCollectedAfterStop(process)) {
        System.out.println(name + " stays in the heap, so it is tried without the agent");
        try (var control = start(command(program))) {
          assertThat(isCollectedAfterStop(control))
              .as("collected only without the agent")
              .isFalse();
        }
      }
    }
  }

  private static String libraries(String id, String version) throws IOException {
    return switch (id) {
      case "jetty" ->
          Artifacts.classPath(
              "embedded-jetty-" + version, "org.eclipse.jetty:jetty-server:" + version);
      case "spring-boot" ->
          Artifacts.classPath(
              "spring-boot-web-" + version,
              "org.springframework.boot:spring-boot-starter-web:" + version);
      case "tomcat" -> EmbeddedServer.classPath();
      case "solr", "spark" -> ServerFiles.listed(id, version) + "/*";
      default -> ServerFiles.of(id, version) + "/*";
    };
  }

  private JavaCommand command(String program) throws IOException {
    return new JavaCommand(Files.createTempDirectory(directory, "run"))
        .on(run.jdk())
        .option("-Xmx600m")
        .main(classPath, "embedded.Embedding", program, Ports.free(3).get(0).toString());
  }

  private static JavaProcess start(JavaCommand command) throws IOException {
    var process = command.start();
    process.awaitOnConsole("The server is up");
    return process;
  }

  private static boolean isCollectedAfterStop(JavaProcess process) throws IOException {
    process.say("stop");
    process.awaitOnConsole("Its object is ");
    return process.console().contains("Its object is collected");
  }

  /** Returns the fields of a message that is read after this call. */
  private static List<String> nextFields(JavaProcess process) {
    var index = messages(process).size() + 1;
    Wait.until("two more messages", () -> messages(process).size() > index);
    var fields = new ArrayList<String>();
    for (var part : Receiver.parse(messages(process).get(index)).properties()) {
      fields.add(part.getKey());
      part.getValue().propertyNames().forEach(name -> fields.add(part.getKey() + "." + name));
    }
    return fields;
  }

  private static List<String> messages(JavaProcess process) {
    return MESSAGE.matcher(process.err()).results().map(MatchResult::group).distinct().toList();
  }
}
