package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * From nothing to a message, for servers without a profile: {@code init} guesses one that works
 * unchanged, {@code members} shows what else there is to read, {@code check} accepts the finished
 * profile, and {@code preview} shows the message of the real server.
 */
class JourneysIT {

  @TempDir Path directory;

  @Test
  void moquette_gets_a_profile() throws Exception {
    var classPath = Artifacts.classPath("moquette", "io.moquette:moquette-broker:0.17");
    var configuration = directory.resolve("config/moquette.conf");
    Files.createDirectories(configuration.getParent());
    Files.writeString(
        configuration,
        "host 127.0.0.1\nport %s\nallow_anonymous true\ntelemetry_enabled false\ndata_path %s\n"
            .formatted(Ports.free(1).get(0), directory));
    var server =
        new Server(classPath, List.of("-Dmoquette.path=" + directory, "io.moquette.broker.Server"));

    var guessed = guessed("io.moquette.broker.Server", server);
    assertThat(guessed.at("/version").asString()).isEqualTo("0.17");
    assertThat(guessed.at("/connectedClients/count").asInt(-1)).isZero();

    leads(
        server, "moquette.json", "server", ".sessions", ".getSslPort()", ".listConnectedClients()");
    leads(server, "moquette.json", "server.sessions", ".pool");
    var message = message("moquette.json", server);
    assertThat(message.at("/configuration/insecure").asBoolean()).isTrue();
    assertThat(message.at("/sessions/count").asInt(-1)).isZero();
  }

  @Test
  void qpid_gets_a_profile() throws Exception {
    var home =
        Artifacts.distribution(
            "org.apache.qpid", "apache-qpid-broker-j", "10.1.0", "tar.gz", "bin");
    Files.writeString(
        directory.resolve("initial.json"),
        """
        { "name": "journey", "modelVersion": "8.0",
          "virtualhostnodes": [ { "name": "default", "type": "Memory", "defaultVirtualHostNode": "true",
            "virtualHostInitialConfiguration": "{ \\"type\\": \\"Memory\\" }" } ] }
        """);
    var server =
        new Server(
            home.resolve("10.1.0/lib") + "/*",
            List.of(
                "-DQPID_WORK=" + directory,
                "org.apache.qpid.server.Main",
                "-st",
                "Memory",
                "-icp",
                directory.resolve("initial.json").toString()));

    var guessed = guessed("org.apache.qpid.server.SystemLauncher", server);
    assertThat(guessed.at("/version").asString()).isEqualTo("10.1.0");

    leads(server, "qpid.json", "launcher", "._systemConfig");
    leads(server, "qpid.json", "broker", ".getPorts()", ".getVirtualHostNodes()");
    leads(server, "qpid.json", "hosts", ".getQueueCount()", ".getConnectionCount()");
    var message = message("qpid.json", server);
    assertThat(message.at("/virtualHosts/count").asInt()).isEqualTo(1);
    assertThat(message.at("/queues/count").asInt(-1)).isZero();
    assertThat(message.at("/configuration/compression").isBoolean()).isTrue();
  }

  /**
   * How a server is started.
   *
   * @param arguments options of the JVM, the main class, and its arguments
   */
  private record Server(String classPath, List<String> arguments) {}

  /** The message from the profile that {@code init} writes, without any change to it. */
  private JsonNode guessed(String className, Server server) throws IOException {
    var written = tool("init", "--class", className, "--classpath", server.classPath());
    return checkedAndShown(Files.writeString(directory.resolve("guessed.json"), written), server);
  }

  private JsonNode message(String profile, Server server) throws IOException {
    return checkedAndShown(journey(profile), server);
  }

  private JsonNode checkedAndShown(Path profile, Server server) throws IOException {
    assertThat(tool("check", profile.toString(), "--classpath", server.classPath()))
        .startsWith("0 findings");
    var shown =
        AgentTool.in(directory)
            .command("preview", "--", Built.jdk().resolve("bin/java").toString(), "-cp")
            .argument(server.classPath())
            .argument(server.arguments().toArray(String[]::new))
            .variable("USAGE_TELEMETRY_PROFILES", profile.toString())
            .run();
    assertThat(shown.exit()).as(shown.err()).isZero();
    return Receiver.parse(shown.out());
  }

  /** Checks that {@code members} shows the next steps of a path in the profile. */
  private void leads(Server server, String profile, String from, String... steps)
      throws IOException {
    var members =
        tool(
            "members",
            from,
            "--profile",
            journey(profile).toString(),
            "--classpath",
            server.classPath());
    for (var step : steps) {
      assertThat(members).contains("  " + step + " ");
    }
  }

  private String tool(String... arguments) throws IOException {
    var result = AgentTool.in(directory).run(arguments);
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    return result.out();
  }

  private static Path journey(String profile) {
    return Built.journeys().resolve(profile);
  }
}
