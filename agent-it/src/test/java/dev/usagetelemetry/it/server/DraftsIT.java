package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The unedited draft of {@code init} gives true values for servers without a profile, also after a
 * full garbage collection. Each program drops its server once it has started it.
 */
class DraftsIT {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "StartLdap, com.unboundid:unboundid-ldapsdk:7.0.1,"
        + " com.unboundid.ldap.listener.InMemoryDirectoryServer, /configuration/maxConnections, 37",
    "StartSocketIo, com.corundumstudio.socketio:netty-socketio:2.0.11,"
        + " com.corundumstudio.socketio.SocketIOServer, /configuration/workerThreads, 3",
    "StartCoap, org.eclipse.californium:californium-core:3.12.1,"
        + " org.eclipse.californium.core.CoapServer, /endpoints/count, 2"
  })
  void a_draft_gives_the_version_and_what_the_program_has_set(
      String program, String artifact, String serverClass, String field, int value)
      throws Exception {
    var classPath = Artifacts.classPath(program, artifact);
    var settings = "profiles=" + draft(serverClass, classPath) + ",";
    try (var receiver = new Receiver();
        var server =
            command(program, classPath)
                .agent(settings + QuickSettings.reportingTo(receiver))
                .start()) {
      receiver.awaitAny();
      assertThat(server.tool("jcmd", server.pidOfJvm(), "GC.run"))
          .contains("executed successfully");
      receiver.awaitNext(any -> true);
      var message = receiver.awaitNext(any -> true);

      assertThat(message.at("/version").asString()).isEqualTo(artifact.replaceFirst(".*:", ""));
      assertThat(message.at(field).asInt()).isEqualTo(value);
      assertThat(message.toString()).doesNotContain("Port", "\"port");
    }
  }

  @Test
  void ftp_server_reports_the_same_values_before_and_after_a_collection_and_gets_its_page()
      throws Exception {
    var classPath = Artifacts.classPath("StartFtp", "org.apache.ftpserver:ftpserver-core:1.2.1");
    var profile = draft("org.apache.ftpserver.impl.DefaultFtpServer", classPath);
    var jar = directory.resolve("telemetry.jar");
    AgentTool.in(directory).succeed("brand %s --profile %s --set company=Example", jar, profile);
    var schema =
        Files.writeString(
            directory.resolve("schema.json"),
            new AgentTool(directory, jar).succeed("dictionary %s --format json-schema", profile));
    var id = Files.readString(profile).replaceFirst("(?s).*?\"id\": \"([^\"]+)\".*", "$1");

    try (var collector = CollectorJar.start(directory, "--schema", id + "=" + schema);
        var server =
            command("StartFtp", classPath)
                .keepingLedger()
                .agent(jar, "first-report=PT2S,interval=PT2S,endpoint=" + collector.url() + id)
                .start()) {
      collector.awaitMessages(1);
      assertThat(server.tool("jcmd", server.pidOfJvm(), "GC.run"))
          .contains("executed successfully");
      var before = sentBy(server).size();
      Wait.until(() -> sentBy(server).size() >= before + 2);
      collector.awaitMessages(before + 2);

      var first = sentBy(server).get(0);
      assertThat(first.at("/version").asString()).isEqualTo("1.2.1");
      assertThat(first.at("/configuration/maxLogins").asInt()).isEqualTo(37);
      assertThat(first.at("/listeners/count").asInt()).isEqualTo(1);
      assertThat(sentBy(server)).containsOnly(first);
      assertThat(server.console().split("\"maxLogins\": 37", -1)).hasSizeGreaterThan(before + 2);
      assertThat(server.console()).containsOnlyOnce("Example collects usage data about");
      assertThat(collector.figures().at("/products/0/charts").toString())
          .contains("[[\"1.2.1\",")
          .containsPattern("configuration.maxLogins[^}]*\\[\\[\"20 to 49\",");
    }
  }

  @Test
  void the_main_class_of_a_spring_boot_product_gives_its_name_and_its_own_settings()
      throws Exception {
    var classPath =
        Artifacts.classPath(
            "ConfigServer",
            "org.springframework.cloud:spring-cloud-config-server:4.3.0",
            "org.slf4j:slf4j-api:2.0.17");
    var main = "org.springframework.cloud.config.server.ConfigServerApplication";
    var settings = "profiles=" + draft(main, classPath) + ",";
    try (var receiver = new Receiver();
        var server =
            new JavaCommand(directory)
                .option(
                    "-Dserver.address=127.0.0.1",
                    "-Dserver.port=0",
                    "-Dspring.main.cloud-platform=none",
                    "-Dspring.config.name=none",
                    "-Dspring.profiles.active=native",
                    "-Dspring.cloud.config.enabled=false",
                    "-Dspring.cloud.discovery.enabled=false",
                    "-Dspring.cloud.config.server.git.clone-submodules=true")
                .main(classPath, main)
                .agent(settings + QuickSettings.reportingTo(receiver))
                .start()) {
      var message = receiver.awaitNext(any -> true);

      assertThat(server.console()).contains("usage data about Spring Cloud Config Server");
      assertThat(message.at("/version").asString()).isEqualTo("4.3.0");
      assertThat(message.at("/configuration/cloneSubmodules").toString()).isEqualTo("true");
      assertThat(message.at("/configuration/cloneOnStart").toString()).isEqualTo("false");
    }
  }

  @Test
  void a_worker_reports_although_its_framework_never_starts_a_server() throws Exception {
    var netty = ServerFiles.of("netty", TestedVersions.newest("netty")) + "/*";
    var command = command("NettyWorker", netty);
    var draft = draft("NettyWorker", directory.resolve("main") + File.pathSeparator + netty);
    try (var receiver = new Receiver();
        var worker =
            command
                .agent("profiles=" + draft + "," + QuickSettings.reportingTo(receiver))
                .start()) {
      receiver.awaitAny();

      assertThat(worker.console()).containsPattern("usage data about Netty ?Worker");
    }
  }

  @Test
  void preview_and_explain_name_each_capture_whose_assumption_is_wrong() throws Exception {
    var command = command("Bakery", directory.resolve("main").toString());
    var draft = draft("Bakery", directory.resolve("main").toString());
    var orders =
        """
        "capture": {
          "orders": { "on": "exit of Bakery.add(..)", "until": "exit of Bakery.remove(..)",
            "take": "argument 1", "keep": "all" },
        """;
    Files.writeString(draft, Files.readString(draft).replace("\"capture\": {", orders));
    try (var receiver = new Receiver();
        var server =
            command
                .agent("profiles=" + draft + "," + QuickSettings.reportingTo(receiver))
                .start()) {
      assertThat(receiver.awaitAny().at("/configuration"))
          .isEqualTo(Receiver.parse("{\"maxTrays\": 12, \"maxBowls\": 3}"));

      for (var question : List.of("preview", "explain")) {
        var answer = AgentTool.in(directory).run(question, server.pidOfJvm());
        assertThat(answer.out() + answer.err())
            .containsPattern("pageConfig:? +has seen several objects, one of them after the start")
            .containsPattern("mixerConfig:? +has seen several objects before the start")
            .containsPattern("exportConfig:? +has seen no object")
            .containsPattern("orders:? +\"until\" has fired")
            .doesNotContain("ovenConfig");
      }
    }
  }

  @Test
  void a_stranger_that_builds_the_settings_does_not_report_as_the_product() throws Exception {
    var classes = directory.resolve("main").toString();
    ClientSources.compile(Built.jdk(), classes, "drafts/Bakery.java", Path.of(classes));
    var settings = "profiles=" + draft("Bakery", classes) + ",";
    try (var receiver = new Receiver();
        var stranger =
            new JavaCommand(directory)
                .main(classes, "Bakery$Stranger")
                .agent(settings + QuickSettings.reportingTo(receiver))
                .start()) {
      stranger.awaitOnConsole("listening");
      // A product starts once its port has been open for five seconds.
      Wait.pause(Duration.ofSeconds(8));

      assertThat(stranger.console()).doesNotContain("usage data about");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  /** The messages in the ledger, without their uptimes. */
  private static List<JsonNode> sentBy(JavaProcess server) throws IOException {
    return Files.readAllLines(server.ledger()).stream()
        .map(Receiver::parse)
        .filter(entry -> entry.has("message"))
        .<JsonNode>map(entry -> ((ObjectNode) entry.get("message")).without("uptime"))
        .toList();
  }

  private Path draft(String serverClass, String classPath) throws IOException {
    var tool = AgentTool.in(directory);
    var draft = tool.succeed("init --class %s --classpath %s", serverClass, classPath);
    var file = Files.writeString(directory.resolve("draft.json"), draft);
    assertThat(tool.succeed("check %s --classpath %s", file, classPath)).contains("0 findings");
    return file;
  }

  private JavaCommand command(String program, String classPath) throws IOException {
    var source = "drafts/" + program + ".java";
    var classes = ClientSources.compile(Built.jdk(), classPath, source, directory.resolve("main"));
    return new JavaCommand(directory).main(classes + File.pathSeparator + classPath, program);
  }
}
