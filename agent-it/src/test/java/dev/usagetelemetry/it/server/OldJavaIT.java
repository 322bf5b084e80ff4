package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.OldJava;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The core of each promise on real JDKs 8 and 11, where the lowered classes run. */
class OldJavaIT {

  private static final String SOON = "first-report=PT1S,interval=PT2S,endpoint=";

  @TempDir Path directory;

  static List<Run> runs() throws IOException {
    return OldJava.runs("tomcat");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void the_jvm_verifies_every_lowered_class(Run run) throws Exception {
    var folder = Built.agent().resolveSibling("to-lower");
    try (var files = Files.walk(folder)) {
      var names =
          files
              .filter(Files::isRegularFile)
              .map(file ->
                  folder.relativize(file).toString().replace(".class", "").replace('/', '.'))
              .filter(name -> !name.startsWith("java."))
              .filter(name -> run.feature() > 8 || !name.endsWith(".RealModules"))
              .toArray(String[]::new);
      var classes = ClientSources.compile(run.jdk(), ".", "old-java/Linker.java", directory);

      assertThat(names).hasSizeGreaterThan(500);
      new JavaCommand(directory)
          .on(run.jdk())
          .main(classes + ":" + Built.agent(), "Linker", names)
          .succeed();
    }
  }

  @Test
  void tomcat_sends_the_same_message_on_every_jdk() throws Exception {
    var old = runs();
    var all = new ArrayList<>(old);
    for (var release : List.of(17, 21, 25)) {
      all.add(new Run(old.get(0).version(), release, Jdk.required(release)));
    }
    var messages = new HashSet<JsonNode>();
    for (var run : all) {
      try (var node =
          RunningServer.start(new Tomcat(run, directory.resolve("on" + run.feature())))) {
        var message = (ObjectNode) node.receiver().awaitAny();
        message.remove(List.of("uptime", "countedFor"));
        assertThat(message.withObject("/environment").remove("javaVersion").asInt())
            .isEqualTo(run.feature());
        assertThat(node.process().console()).doesNotContainIgnoringCase("illegal");
        assertThat(AgentTool.in(directory).succeed("status %s", node.process().pidOfJvm()))
            .contains("Apache Tomcat", "The server has started");
        messages.add(message);
      }
    }
    assertThat(messages).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_counts_and_stays_out_of_the_jdk_and_of_the_hosts_thread_locals(Run run) throws Exception {
    for (var mode : List.of("serve", "guard")) {
      try (var receiver = new Receiver();
          var process = server(run, mode, receiver.url()).start()) {
        assertThat(receiver.awaitAny().at("/users")).hasToString("{\"count\":1}");
        assertThat(receiver.awaitAny().at("/usage/loginCount").asInt()).isEqualTo(1000);
        assertThat(process.err()).doesNotContain("WARNING", "left out", "Exception");

        process.say("stop");
        assertThat(process.awaitExit()).isZero();
        assertThat(process.out()).isEqualTo("Serves PLANTED-user\n");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_stored_key_keeps_the_id_over_a_restart(Run run) throws Exception {
    var settings = "profiles=" + Resource.file("/stored-key.json") + "," + SOON;
    var ids = new HashSet<String>();
    for (var mode : List.of("serve", "guard")) {
      try (var receiver = new Receiver();
          var process =
              program(run.jdk())
                  .option("-Dhome=" + directory)
                  .argument(mode)
                  .agent(settings + receiver.url())
                  .start()) {
        ids.add(receiver.awaitAny().at("/cluster/nodeId").asString());
        assertThat(directory.resolve("shop-telemetry-key.txt"))
            .as(process.console())
            .isNotEmptyFile();
      }
    }
    assertThat(ids).singleElement().asString().hasSize(36);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void opted_out_it_opens_no_socket(Run run) throws Exception {
    try (var receiver = new Receiver()) {
      var command =
          server(run, "serve", receiver.url()).variable("OLD_SERVER_TELEMETRY_OPTOUT", "true");
      var calls = SystemCalls.traceCommand(command, directory);
      try (var process = command.start()) {
        process.awaitOnConsole("\"count\": 1");
        process.say("stop");
        process.awaitExit();

        assertThat(process.err()).contains("not sent");
        assertThat(calls.portsContacted()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_policy_redirects_the_messages(Run run) throws Exception {
    try (var theirs = new Receiver();
        var own = new Receiver()) {
      var policy =
          Files.writeString(directory.resolve("policy"), "mode=redirect\nendpoint=" + own.url());
      try (var process =
          server(run, "serve", theirs.url())
              .variable("USAGE_TELEMETRY_POLICY", policy.toString())
              .start()) {
        own.awaitAny();

        assertThat(theirs.bodies()).isEmpty();
        assertThat(process.err()).contains("Your organization collects");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_sends_otlp_over_tls_but_only_to_a_trusted_endpoint(Run run) throws Exception {
    var keys = Certificate.createIn(directory);
    var endpoint =
        new WireMockServer(
            WireMockConfiguration.options()
                .bindAddress("127.0.0.1")
                .httpDisabled(true)
                .dynamicHttpsPort()
                .keystorePath(keys.toString())
                .keystorePassword(Certificate.PASSWORD)
                .keyManagerPassword(Certificate.PASSWORD));
    endpoint.start();
    try {
      endpoint.stubFor(WireMock.post("/v1/logs").willReturn(WireMock.okJson("{}")));
      var url = "https://127.0.0.1:" + endpoint.httpsPort() + "/v1/logs,format=otlp";
      try (var process = server(run, "serve", url).start()) {
        process.awaitOnConsole("certificate");
        assertThat(endpoint.getAllServeEvents()).isEmpty();
      }
      var trusting =
          server(run, "serve", url)
              .option(
                  "-Djavax.net.ssl.trustStore=" + keys,
                  "-Djavax.net.ssl.trustStorePassword=" + Certificate.PASSWORD);
      try (var process = trusting.start()) {
        Wait.until(() -> !process.isAlive() || !endpoint.getAllServeEvents().isEmpty());
        assertThat(endpoint.getAllServeEvents().get(0).getRequest().getBodyAsString())
            .contains("resourceLogs", "old-server");
      }
    } finally {
      endpoint.stop();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent(Run run) throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, new Tomcat(run, directory).loggingWarningsOnly());
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_is_silent_where_no_server_starts(Run run) throws Exception {
    var result = program(run.jdk()).agent("").succeed();

    assertThat(result.out()).isEqualTo("No server\n");
    assertThat(result.errOfTheProgram()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void the_command_line_says_that_it_needs_java_17(Run run) throws Exception {
    var result = AgentTool.in(directory).command("version").on(run.jdk()).run();

    assertThat(result.exit()).isEqualTo(2);
    assertThat(result.err()).startsWith("The commands of this jar need Java 17").hasLineCount(1);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_reports_as_an_agentlib_too(Run run) throws Exception {
    var tomcat = new Tomcat(run, directory);
    try (var receiver = new Receiver();
        var process =
            tomcat.start(
                tomcat
                    .bootstrap("start")
                    .option(
                        "-agentlib:instrument=" + Built.agent() + "=" + SOON + receiver.url()))) {
      assertThat(receiver.awaitAny().at("/version").asString()).startsWith(run.version());
      assertThat(OurLines.complaints(process.console())).isEmpty();
    }
  }

  @Test
  void java_7_starts_as_it_would_without_the_agent() throws Exception {
    var told = program(Jdk.required(7)).agent("").succeed();
    var silenced =
        program(Jdk.required(7)).agent("").variable("USAGE_TELEMETRY_DISABLED", "true").succeed();

    assertThat(told.out()).isEqualTo("No server\n");
    assertThat(told.errOfTheProgram())
        .contains("needs Java 8 or newer and this is Java 1.7")
        .hasLineCount(1);
    assertThat(silenced.errOfTheProgram()).isEmpty();
  }

  private JavaCommand server(Run run, String mode, String endpoint) throws IOException {
    var profile = Resource.file("/old-server.json");
    return program(run.jdk()).argument(mode).agent("profiles=" + profile + "," + SOON + endpoint);
  }

  private JavaCommand program(Path jdk) throws IOException {
    var classes = ClientSources.compile(jdk, ".", "old-java/OldServer.java", directory);
    return new JavaCommand(directory).on(jdk).main(classes.toString(), "planted.OldServer");
  }
}
