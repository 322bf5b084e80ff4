package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example profile for HiveMQ CE, beside HiveMQ's own statistics. */
class HiveMqExampleIT {

  private static final String VERSION = "2025.5";

  @TempDir Path directory;

  private final List<Integer> ports = Ports.free(3);

  @Test
  void the_example_passes_check() throws Exception {
    VendorServer.assertPassesCheck("hivemq", classPath(), directory);
  }

  @Test
  void our_messages_say_what_its_own_statistics_say() throws Exception {
    var classes = compile("HiveMqWithReport");
    installExtension("PLANTED-first", "<author>PLANTED-author</author>");
    installExtension("PLANTED-second", "");
    var command =
        command(true)
            .main(
                String.join(
                    File.pathSeparator,
                    classes.toString(),
                    asDistributed().toString(),
                    classPath()),
                "HiveMqWithReport");
    var begin = System.nanoTime();
    try (var server = new VendorServer("hivemq", command, directory)) {
      server.await("the server is up");
      var start = Duration.ofNanos(System.nanoTime() - begin);
      var paho =
          Artifacts.classPath("paho", "org.eclipse.paho:org.eclipse.paho.client.mqttv3:1.2.5");
      try (var user =
          ClientProgram.start(
              directory, paho, "vendors/MqttUser.java", "tcp://127.0.0.1:" + ports.get(0))) {
        for (var line :
            List.of(
                "connect 3",
                "connect 4",
                "connect 4",
                "connect 4",
                "connect 4",
                "leave",
                "leave")) {
          user.execute(line);
        }
        server.receiver().awaitNext("{clients: {count: 3}}");
        var comparison = server.compare();
        compareBroker(comparison.uptime("hivemqUptime", Duration.ofSeconds(1), start));
        compareMachine(comparison);
        comparison.assertMatch(34, 28);
      }
      var messages = server.receiver().bodies().stream().map(Receiver::parse).toList();
      assertThat(messages.get(0).at("/afterStart").asBoolean()).isTrue();
      assertThat(messages.stream().mapToLong(each -> each.at("/connects/Mqtt311").asLong(0)).sum())
          .isEqualTo(4);
      server.assertOnlyTheAgentHasSent();
    }
  }

  @Test
  void with_its_own_setting_off_nothing_is_sent_and_the_log_says_so() throws Exception {
    var command = command(false).main(classPath(), "com.hivemq.HiveMQServer");
    try (var server = new VendorServer("hivemq", command, directory)) {
      server.await("Started HiveMQ");
      Wait.until("two logged messages", () -> server.console().split("\"uptime\"", -1).length > 2);

      assertThat(server.console())
          .contains("You have opted out by setting anonymous-usage-statistics=false in config.xml")
          .contains(
              "since you have opted out by setting anonymous-usage-statistics=false in config.xml")
          .contains("\"version\": \"" + VERSION)
          .doesNotContain("Sending usage telemetry");
      assertThat(server.receiver().bodies()).isEmpty();
      assertThat(server.portsContacted()).isEmpty();
    }
  }

  private static void compareBroker(Comparison comparison) {
    comparison
        .matches(
            "statisticType",
            "/afterStart",
            (type, first) -> type.equals(first.asBoolean() ? "startup" : "runtime"))
        .pseudonym("id", "/cluster/nodeId")
        .same("hivemqVersion", "/version")
        .same("connectedClients", "/clients/count")
        .same("officialExtensions", "/extensions/officialCount")
        .same("customExtensions", "/extensions/customCount")
        .same("tcpListeners", "/configuration/tcpListenerCount")
        .same("tlsListeners", "/configuration/tlsListenerCount")
        .same("wsListeners", "/configuration/webSocketListenerCount")
        .same("wssListeners", "/configuration/tlsWebSocketListenerCount")
        .same("maxQueue", "/configuration/maxQueuedMessages")
        .same("maxKeepalive", "/configuration/maxKeepAlive")
        .same("sessionExpiry", "/configuration/maxSessionExpiry")
        .same("messageExpiry", "/configuration/maxMessageExpiry")
        .same("connectionThrottling", "/configuration/maxConnections")
        .same("bandwithIncoming", "/configuration/incomingLimit");
  }

  /** HiveMQ reports the machine, and we what the process may use, which a limit makes less. */
  private static void compareMachine(Comparison comparison) {
    comparison
        .named("javaVendor", "/environment/javaVendor")
        .named("javaVendorVersion", "/java/build")
        .same("javaVersion", "/java/update")
        .named("javaVirtualMachineName", "/java/machine")
        .named("javaRuntimeName", "/java/runtime")
        .architecture("systemArchitecture")
        .named("osManufacturer", "/environment/operatingSystem")
        .named("os", "/environment/linuxDistribution")
        .matches(
            "osVersion",
            "/environment/linuxRelease",
            (version, ours) -> (version + ".").startsWith(ours + "."))
        .matches(
            "osUptime",
            "/environment/daysSinceBoot",
            (seconds, days) -> Long.parseLong(seconds) / 86_400 == days.asLong(-1))
        .named("cpu", "/environment/processorVendor")
        .same("cpuSockets", "/environment/socketCount")
        .same("cpuPhysicalCores", "/environment/physicalCoreCount")
        .same("cpuTotalCores", "/environment/coreCount")
        .matches(
            "memorySize",
            "/environment/totalMemory",
            (mebibytes, bytes) -> Long.parseLong(mebibytes) == bytes.asLong() >> 20)
        // HiveMQ knows one cloud and one kind of container, by clues that newer ones do not give.
        .matches(
            "cloudPlatform",
            "/environment/cloud",
            (cloud, ours) -> cloud.isEmpty() || ours.asString("").equals("Aws"))
        .matches(
            "container",
            "/environment/isContainer",
            (name, ours) -> ours.isBoolean() && (name.isEmpty() || ours.asBoolean()));
  }

  private JavaCommand command(boolean statistics) throws IOException {
    var file = VendorServer.configure(directory.resolve("conf/config.xml"), ports);
    Files.writeString(file, Files.readString(file).replace("${statistics}", "" + statistics));
    return new JavaCommand(directory).option("-Xmx300m", "-Dhivemq.home=" + directory);
  }

  private void installExtension(String id, String author) throws IOException {
    var folder = Files.createDirectories(directory.resolve("extensions").resolve(id));
    Files.writeString(
        folder.resolve("hivemq-extension.xml"),
        "<hivemq-extension><id>%s</id><name>%s</name><version>1.0.0</version>%s</hivemq-extension>"
            .formatted(id, id, author));
    try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("extension.jar")))) {
      jar.putNextEntry(new JarEntry("IdleExtension.class"));
      Files.copy(compile("IdleExtension").resolve("IdleExtension.class"), jar);
      jar.putNextEntry(
          new JarEntry("META-INF/services/com.hivemq.extension.sdk.api.ExtensionMain"));
      jar.write("IdleExtension".getBytes(UTF_8));
    }
  }

  /** Its jar with the entry by which the distribution's knows its version. */
  private Path asDistributed() throws IOException {
    var name = "hivemq-community-edition-embedded-" + VERSION + ".jar";
    var copy = Files.copy(Path.of(classPath().replace("*", name)), directory.resolve(name));
    try (var jar = FileSystems.newFileSystem(copy)) {
      var manifest = jar.getPath("META-INF/MANIFEST.MF");
      Files.writeString(
          manifest, "HiveMQ-Version: " + VERSION + "\r\n" + Files.readString(manifest));
    }
    return copy;
  }

  private Path compile(String name) throws IOException {
    return ClientSources.compile(
        Built.jdk(), classPath(), "vendors/" + name + ".java", directory.resolve(name));
  }

  static String classPath() throws IOException {
    return Artifacts.classPath(
        "hivemq-" + VERSION, "com.hivemq:hivemq-community-edition-embedded:" + VERSION);
  }
}
