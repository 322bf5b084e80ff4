package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * WildFly from the distribution, started by its own scripts: alone, reloaded, and as a pair; also
 * its tools. With JBoss Modules, a module sees only the packages that it depends on and {@code
 * java.*}. If a server reports, woven code can reach the agent from there.
 */
class WildFlyIT extends ServerTrial<WildFly> {

  /** How a record begins in {@code server.log} with the stock configuration. */
  private static final String RECORD =
      "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d,\\d{3} [A-Z]+ +\\[[\\w.]+\\] ";

  WildFlyIT() {
    super("wildfly", "alone", 2, WildFly::alone);
  }

  @Override
  void use(RunningServer<WildFly> node) throws Exception {
    var server = node.server();
    server.deploy("PLANTED-a", WebArchive.running());
    server.deploy("PLANTED-b", WebArchive.distributable());
    server.deploy("PLANTED-c", WebArchive.failing());
    server.user().send("GET", "/PLANTED-a/session.jsp");
    var used =
        node.awaitNext(
            """
            {webApplications: {localSessionCount: 1, runningCount: 2, distributableCount: 1},
             deployments: {count: 3, runningCount: 2, failedCount: 1}}
            """);

    server.undeploy("PLANTED-a");
    node.awaitNext("{deployments: {runningCount: 1}}");
    server.manage("", "operation: 'reload'");
    node.receiver()
        .awaitNext(message ->
            message.at("/uptime").asString().compareTo(used.at("/uptime").asString()) < 0);
    node.awaitNext("{deployments: {runningCount: 1}, webApplications: {runningCount: 1}}");

    server.manage(
        "subsystem/datasources/data-source/ExampleDS", "operation: 'test-connection-in-pool'");
    disableListeners(node);
  }

  private static void disableListeners(RunningServer<WildFly> node) throws Exception {
    var web = "subsystem/undertow/server/default-server/";
    var off = "operation: 'write-attribute', name: '%s', value: false";
    node.server().manage(web + "https-listener/https", off.formatted("enabled"));
    node.awaitNext("{configuration: {insecure: true, listenerCount: 1}}");
    // Such a listener speaks plain AJP with a proxy, and only that proxy has TLS.
    node.server()
        .manage(
            web + "ajp-listener/ajp", "operation: 'add', 'socket-binding': 'ajp', scheme: 'https'");
    node.awaitNext("{configuration: {insecure: true, enableAjp: true, listenerCount: 2}}");
    node.server().manage(web + "http-listener/default", off.formatted("enable-http2"));
    node.awaitNext("{configuration: {enableHttp2: true, processState: 'ReloadRequired'}}");
    node.server().manage(web + "http-listener/default", off.formatted("enabled"));
    node.server().manage("", "operation: 'reload'");
    node.awaitNext(
        "{configuration: {enableHttp: false, enableHttp2: false, processState: 'Running'}}");
  }

  /** The log still consists of records, and the disclosure is one of them. */
  @Override
  List<String> records() {
    return List.of(
        "\\A" + RECORD,
        "(?m)^" + RECORD + "\\(usage-telemetry\\) \\nTelemetry\\n---------\\n",
        "(?m)^" + RECORD + "\\(Controller Boot Thread\\) WFLYSRV0025");
  }

  @ParameterizedTest
  @CsvSource({"default, Default", "preview, Preview"})
  void without_subsystems_it_reports_none(String level, String stability) throws Exception {
    assertReports(
        server(newest(), directory).with("bare.xml", "--stability=" + level),
        """
        {configuration: {stability: '%s'},
         subsystems: {count: 0, batch: false, cdi: false, ejb: false, infinispan: false, jpa: false,
                      jsf: false, mail: false, metrics: false, oidc: false, resourceAdapters: false,
                      rest: false, transactions: false, web: false, webServices: false}}
        """
            .formatted(stability));
  }

  /** No real EAP is published on Maven Central, so this is WildFly with the manifest of one. */
  @Test
  void jboss_eap_does_not_send_its_version_as_that_of_wildfly() throws Exception {
    var server = server(newest(), directory).with("bare.xml");
    var slot = Files.createDirectories(directory.resolve("modules/org/jboss/as/product/main"));
    Files.writeString(
        slot.resolve("module.xml"),
        """
        <module name="org.jboss.as.product" xmlns="urn:jboss:module:1.9">
          <resources><resource-root path="."/></resources>
        </module>
        """);
    Files.writeString(
        Files.createDirectory(slot.resolve("META-INF")).resolve("MANIFEST.MF"),
        "JBoss-Product-Release-Name: JBoss EAP\nJBoss-Product-Release-Version: 8.0 Update 12.0\n");
    var modules = directory.resolve("modules") + ":" + server.files().resolve("modules");
    try (var receiver = new Receiver();
        var process =
            server
                .commandWithAgent(QuickSettings.reportingTo(receiver))
                .variable("JBOSS_MODULEPATH", modules)
                .start()) {
      assertThat(receiver.awaitAny().has("version")).isFalse();
      assertThat(server.log(process)).contains("JBoss EAP 8.0 Update 12.0");
    }
  }

  /** Only for administration, so that no subsystem exports anything. */
  @Test
  void subsystems_that_an_administrator_adds_are_reported() throws Exception {
    var server =
        server(newest(), directory)
            .with(
                "standalone-microprofile.xml",
                "--start-mode=admin-only",
                "--stability=experimental");
    try (var node = RunningServer.start(server)) {
      for (var name :
          List.of(
              "micrometer",
              "microprofile.reactive-streams-operators-smallrye",
              "microprofile.reactive-messaging-smallrye")) {
        server.manage("extension/org.wildfly.extension." + name, "operation: 'add'");
        server.manage("subsystem/" + name.replace('.', '-'), "operation: 'add'");
      }
      server.manage("", "operation: 'server-set-restart-required'");
      node.awaitNext(
          """
          {configuration: {runningMode: 'AdminOnly', processState: 'RestartRequired',
                           stability: 'Experimental'},
           subsystems: {microProfileHealth: true, microProfileOpenApi: true, micrometer: true,
                        microProfileReactiveMessaging: true, openTelemetry: true}}
          """);
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_server_that_stays_open_within_a_tool_says_that_it_is_embedded() throws Exception {
    var tool = server(newest(), directory).tool(new JavaCommand(directory), "jboss-cli.sh");
    try (var receiver = new Receiver();
        var process = tool.agent(QuickSettings.reportingTo(receiver)).start()) {
      process.say("embed-server");
      receiver.awaitNext("{configuration: {launchType: 'Embedded'}}");
    }
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, server(newest(), directory).loggingWarningsOnly());
  }

  @Test
  void two_nodes_agree_and_the_other_follows_the_coordinator_that_is_killed() throws Exception {
    var servers = WildFly.pair(newest(), directory);
    try (var one = RunningServer.launch(servers.get(0));
        var receiver = new Receiver();
        // The stock configuration file adds to this variable, which reaches only the server.
        var process =
            servers
                .get(1)
                .command()
                .variable(
                    "PREPEND_JAVA_OPTS",
                    "-javaagent:%s=%s"
                        .formatted(Built.agent(), QuickSettings.reportingTo(receiver)))
                .start();
        var two = new RunningServer<>(servers.get(1), process, receiver)) {
      var pair = new Cluster<>(List.of(one, two));
      for (var node : pair.nodes()) {
        node.awaitUp();
        node.server().deploy("PLANTED-a", WebArchive.distributable());
      }
      pair.awaitAll("{webApplications: {distributableCount: 1}}");
      pair.replace(pair.awaitAgreement()).assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_tool_that_starts_a_server_within_itself_also_discloses() throws Exception {
    var server = server(newest(), directory);
    var embedding = "jboss-cli.sh --commands=embed-server,ls,stop-embedded-server";
    Silence.in(directory)
        .assertSameResultExceptStandardError(embedding, command -> server.tool(command, embedding));
  }
}
