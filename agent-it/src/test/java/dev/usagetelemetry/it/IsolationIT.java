package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent and its host share no classes, as the JVM itself shows. */
@Tag("full")
class IsolationIT {

  /** Libraries that both the agent and the host have. */
  private static final String[] MODULES = {
    "tools.jackson.core:jackson-core:3.2.4", "org.slf4j:slf4j-api:2.0.17",
  };

  @TempDir Path directory;

  @Test
  void shares_no_classes_with_a_host_on_the_module_path() throws Exception {
    var modules = Artifacts.folder("module-path", MODULES).toString();
    var host = compiled(modules);
    var loaded = directory.resolve("loaded.txt");
    try (var receiver = new Receiver();
        var process =
            new JavaCommand(directory)
                .agent("profiles=" + profile() + "," + EmbeddedServer.reportingTo(receiver))
                .option("-Xlog:class+load=info:file=" + loaded)
                .option("-p", host + ":" + modules, "-m", "host/host.Host")
                .start()) {
      process.awaitOnConsole("started");
      var message = receiver.awaitAny();
      assertThat(message.at("/environment/totalMemory").asLong()).isPositive();
      process.say("stop");
      process.awaitExit();
      assertThat(process.out()).isEqualTo("started\nno class of the agent\n");
      assertThat(process.err()).doesNotContain("SLF4J");
    }
    // Each library class came from the agent's jar, since the host never asked for one.
    assertThat(Files.readAllLines(loaded))
        .filteredOn(line -> line.contains(" tools.jackson.") || line.contains(" org.slf4j."))
        .isNotEmpty()
        .noneMatch(line -> line.contains("jackson-core-") || line.contains("slf4j-api-"));
  }

  /**
   * The agent's SLF4J looks for no provider and prints nothing, whatever the host's properties say.
   */
  @Test
  void ignores_the_slf4j_properties_of_the_host() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.start(
                server
                    .command(receiver)
                    .option("-Dslf4j.provider=com.example.NoSuchProvider")
                    .option("-Dslf4j.internal.report.stream=stdout")
                    .option("-Dslf4j.internal.verbosity=debug"))) {
      receiver.awaitNext(message -> true);
      assertThat(process.out()).isEqualTo("started\n");
      assertThat(process.err()).doesNotContain("SLF4J");
    }
  }

  /**
   * OpenSearch 2 does this. The agent wakes on a thread with the host's code on its stack. JDK 24
   * and newer have no SecurityManager.
   */
  @Test
  @Tag("any-jdk")
  void reports_even_if_the_server_installs_a_security_manager() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process = server.startGuarded(server.command(receiver).on(Jdk.required(17)))) {
      assertThat(receiver.awaitAny().at("/environment/totalMemory").asLong()).isPositive();
      assertThat(process.err()).doesNotContain("stays off");
    }
  }

  @Test
  void keeps_working_if_its_jar_is_replaced() throws Exception {
    var jar = Files.copy(Built.agent(), directory.resolve("agent.jar"));
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.start(
                new JavaCommand(directory)
                    .agent(jar, EmbeddedServer.reportingTo(receiver))
                    .keepingLedger())) {
      Files.move(
          Files.writeString(directory.resolve("new.jar"), "another jar"),
          jar,
          java.nio.file.StandardCopyOption.REPLACE_EXISTING);
      assertThat(receiver.awaitAny().at("/environment/totalMemory").asLong()).isPositive();
      assertThat(process.out()).isEqualTo("started\n");
      assertThat(process.err()).doesNotContain("SLF4J", "stays off");
    }
  }

  /** Another agent retransforms a woven class again and again. */
  @Test
  void hooks_outlive_the_retransformation_by_another_agent() throws Exception {
    var again = AgentJar.of("com.example.program.AgainAgent", directory);
    var profile =
        Files.writeString(
            directory.resolve("store.json"),
            """
            {
              "id": "store", "product": "Store", "log": "jul",
              "capture": {
                "node": { "on": "exit of com.example.eventstore.Node.onStart()", "means": "started" },
                "projections": {
                  "on": "construction of com.example.eventstore.Projection(..)", "keep": "all"
                }
              },
              "message": { "projections": { "count": { "count": "projections" } } }
            }
            """);
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command("profiles=" + profile + "," + EmbeddedServer.reportingTo(receiver))
                    .option("-javaagent:" + again + "=com.example.eventstore.Projection"))) {
      var before = receiver.awaitAny().at("/projections/count").asInt();
      process.awaitOnConsole("transformed anew");
      process.say("project start another");
      process.awaitOnConsole("done");
      receiver.awaitNext(message -> message.at("/projections/count").asInt() == before + 1);
    }
  }

  private Path profile() throws IOException {
    return Files.writeString(
        directory.resolve("host.json"),
        """
        {
          "id": "host", "product": "Host",
          "capture": { "host": { "on": "exit of host.Host.boot()", "means": "started" } },
          "message": { "host": { "one": { "number": "1", "about": "One" } } }
        }
        """);
  }

  private Path compiled(String modules) throws IOException {
    var sources = Files.createDirectories(directory.resolve("src/host"));
    Files.writeString(
        sources.resolveSibling("module-info.java"),
        "module host { requires tools.jackson.core; requires org.slf4j; }\n");
    Files.writeString(
        sources.resolve("Host.java"),
        """
        package host;

        public final class Host {
          public static void main(String[] arguments) throws Exception {
            new Host().boot();
            System.out.println("started");
            System.in.read();
            try {
              Class.forName("dev.usagetelemetry.start.Start");
              System.out.println("a class of the agent");
            } catch (ClassNotFoundException none) {
              System.out.println("no class of the agent");
            }
          }

          void boot() {}
        }
        """);
    var classes = directory.resolve("classes");
    new JavaCommand(directory)
        .program(
            Built.jdk().resolve("bin/javac"),
            "-d",
            classes.toString(),
            "-p",
            modules,
            sources.resolveSibling("module-info.java").toString(),
            sources.resolve("Host.java").toString())
        .succeed();
    return classes;
  }
}
