package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.Tomcat;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apache Tomcat from the distribution, alone and in a cluster, and embedded. */
class TomcatIT extends ServerTrial<Tomcat> {

  private static final String SOURCE =
      """
      <Context>
        <Resource name="jdbc/PLANTED-second" type="javax.sql.DataSource"
            driverClassName="org.h2.Driver" url="jdbc:h2:mem:y"/>
        <Resource name="jdbc/PLANTED-third" type="org.apache.tomcat.dbcp.dbcp2.BasicDataSource"
            factory="org.apache.naming.factory.BeanFactory" url="jdbc:h2:mem:z"/>
        <Resource name="PLANTED-other" type="java.lang.StringBuilder"
            factory="org.apache.naming.factory.BeanFactory"/>
      </Context>
      """;

  private static final String STORE =
      """
      <Context>
        <Manager className="org.apache.catalina.session.PersistentManager">
          <Store className="org.apache.catalina.session.FileStore"/>
        </Manager>
      </Context>
      """;

  TomcatIT() {
    super(
        "tomcat",
        "alone",
        2,
        (run, directory) ->
            new Tomcat(run, directory)
                .withoutHttp2()
                .deploy("PLANTED-one", WebArchive.distributable()));
  }

  @Override
  void use(RunningServer<Tomcat> node) throws Exception {
    var server = node.server();
    assertThat(node.lastMessage().at("/version").asString()).startsWith(server.version());
    server.deploy("PLANTED-two", WebArchive.running().with("META-INF/context.xml", SOURCE));
    node.awaitNext("{webApplications: {runningCount: 2}, dataSources: {count: 3}}");
    // Tomcat closes an idle connection after 20 seconds, and a deployment can take longer.
    new HttpUser(server.url()).send("GET", "/PLANTED-one/session.jsp");
    node.awaitNext("{webApplications: {sessionCount: 1}, connections: {count: 1}}");

    server.deploy("PLANTED-failing", WebArchive.failing());
    node.awaitNext("{webApplications: {count: 3, runningCount: 2}}");
    server.undeploy("PLANTED-one");
    node.awaitNext(
        "{webApplications: {count: 2, runningCount: 1, distributableCount: 0, sessionCount: 0}}");
  }

  /** Tomcat's log has a number for a thread that has ended. */
  @Override
  List<String> records() {
    return List.of("\\d\\d-[A-Z][a-z]{2}-\\d{4} [\\d:.]+ INFO \\[(?:usage-telemetry|\\d+)\\] ");
  }

  @ParameterizedTest
  @CsvSource({"DeltaManager, delta", "BackupManager, backup"})
  void two_nodes_see_each_other_and_a_session_until_one_is_killed(String manager, String role)
      throws Exception {
    var one = new Tomcat(newest(), directory.resolve("one"));
    var two = new Tomcat(newest(), directory.resolve("two"));
    one.inClusterWith(1, 2, two.clusterPort(), manager);
    two.inClusterWith(2, 1, one.clusterPort(), manager);
    for (var node : List.of(one, two)) {
      node.deploy("PLANTED-one", WebArchive.distributable());
    }
    try (var pair = Cluster.start(List.of(one, two))) {
      for (var node : pair.nodes()) {
        node.awaitRole(role);
      }
      if (role.equals("delta")) {
        new HttpUser(one.url()).send("GET", "/PLANTED-one/session.jsp");
        pair.awaitAll("{webApplications: {sessionCount: 1}}");
      }
      pair.node(1).assertPromisesKept();
      pair.node(1).process().kill();
      pair.node(0).awaitNext("{cluster: {memberCount: 1}}");
      pair.node(0).assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void other_protocols_and_a_session_store_are_reported() throws Exception {
    assertReports(
        new Tomcat(newest(), directory)
            .withTls(Certificate.createIn(directory), Certificate.PASSWORD)
            .withAjp()
            .deploy("PLANTED-one", WebArchive.running().with("META-INF/context.xml", STORE)),
        """
        {configuration: {connectorCount: 3, insecure: false, enableAjp: true, enableHttp2: true,
                         sessionReplication: 'Store'}}
        """);
  }

  @Test
  void a_shared_executor_counts_and_tls_that_failed_to_start_does_not() throws Exception {
    assertReports(
        new Tomcat(newest(), directory)
            .withSharedExecutor(37)
            .withTls(directory.resolve("missing.p12"), Certificate.PASSWORD),
        "{configuration: {connectorCount: 2, insecure: true, maxThreads: 37}}");
  }

  @Test
  void virtual_threads_have_no_maximum() throws Exception {
    var server = new Tomcat(newest().within(21, 25), directory).withVirtualThreads();
    try (var node = RunningServer.start(server)) {
      var message = node.awaitNext("{configuration: {virtualThreads: true}}");
      assertThat(message.at("/configuration").has("maxThreads")).isFalse();
    }
  }

  @Test
  void the_threads_of_the_jdks_executor_are_unknown() throws Exception {
    var program = embedded(Run.of(EmbeddedServer.VERSION).within(21, 25)).with("virtual");
    try (var node = RunningServer.start(program)) {
      var message = node.awaitNext("{configuration: {connectorCount: 1}}");
      assertThat(message.at("/configuration").has("virtualThreads")).isFalse();
    }
  }

  @Test
  void the_first_in_a_program_stays_the_server_while_another_comes_and_goes() throws Exception {
    try (var node = RunningServer.start(embedded(Run.of(EmbeddedServer.VERSION)))) {
      SecondInstance.assertIgnored(node, "{configuration: {maxThreads: 50}}");
    }
  }

  private EmbeddedProgram embedded(Run run) throws IOException {
    var libraries =
        Artifacts.folder(
            "tomcat-embed", "org.apache.tomcat.embed:tomcat-embed-core:" + run.version());
    return new EmbeddedProgram("tomcat", run, directory, libraries, false);
  }

  @Test
  void catalina_opts_reach_the_server_alone_and_its_stop_is_silent_with_either() throws Exception {
    var server = server(newest(), directory);
    try (var receiver = new Receiver();
        var process =
            server.scriptWithAgentInCatalinaOpts(QuickSettings.reportingTo(receiver)).start()) {
      server.awaitUp(process);
      receiver.awaitMatch(ExpectedMessage.of(server, "alone"));
      AgentPromises.assertPromisesKept(server, process, receiver);
      var stop = server.script("stop").agent("").run();
      assertThat(stop.exit()).isZero();
      assertThat(stop.out() + stop.err()).doesNotContainIgnoringCase("usage telemetry");
      assertThat(process.awaitExit()).isZero();
    }
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(
        directory, new Tomcat(newest(), directory).loggingWarningsOnly());
  }

  @Test
  void a_connection_that_becomes_a_web_socket_is_counted() throws Exception {
    var endpoint =
        """
        <%! public static class Echo extends jakarta.websocket.Endpoint {
          public void onOpen(jakarta.websocket.Session session, jakarta.websocket.EndpointConfig config) {}
        } %><%
        var container = (jakarta.websocket.server.ServerContainer)
            application.getAttribute("jakarta.websocket.server.ServerContainer");
        container.addEndpoint(
            jakarta.websocket.server.ServerEndpointConfig.Builder.create(Echo.class, "/echo").build());
        %>
        """;
    var server =
        new Tomcat(newest(), directory)
            .deploy("PLANTED-chat", WebArchive.running().with("add.jsp", endpoint));
    try (var node = RunningServer.start(server)) {
      new HttpUser(server.url()).send("GET", "/PLANTED-chat/add.jsp");
      node.awaitNext("{webSockets: {upgradeCount: 0}}");
      var echo = URI.create(server.url().replace("http", "ws") + "/PLANTED-chat/echo");
      HttpClient.newHttpClient()
          .newWebSocketBuilder()
          .buildAsync(echo, new WebSocket.Listener() {})
          .get()
          .abort();
      node.receiver().awaitMatch(ExpectedMessage.part("{webSockets: {upgradeCount: 1}}"));
      node.awaitNext("{webSockets: {upgradeCount: 0}}");
    }
  }
}
