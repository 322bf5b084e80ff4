package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Eclipse Jetty from the distribution, in a JVM that its start program forks, and in a program. */
class JettyIT extends ServerTrial<Jetty> {

  /** Newer than any published distribution. */
  private static final String EMBEDDED = "12.1.14";

  JettyIT() {
    super(
        "jetty",
        "alone",
        2,
        (run, directory) ->
            new Jetty(run, directory).deploy("PLANTED-one", WebArchive.distributable()));
  }

  @Override
  void use(RunningServer<Jetty> node) throws Exception {
    var server = node.server();
    server.user().send("GET", "/PLANTED-one/session.jsp");
    server.deploy("PLANTED-two", WebArchive.running());
    node.awaitNext(
        """
        {webApplications: {runningCount: 2, sessionCount: 1, distributableCount: 1},
         connections: {count: 1}}
        """);

    server.deploy("PLANTED-failing", WebArchive.failing());
    node.awaitNext("{webApplications: {count: 3, runningCount: 2}}");
    server.undeploy("PLANTED-one");
    node.awaitNext("{webApplications: {count: 2, runningCount: 1, sessionCount: 0}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--exec", "--jpms"})
  void the_start_program_stays_silent_beside_the_server_that_it_forks(String how) throws Exception {
    // The newest version, on the newer JDK if there is one.
    var run = runs().get(runs().size() - 1);
    var server = new Jetty(run, directory, how).deploy("PLANTED-one", WebArchive.distributable());
    try (var node = RunningServer.start(server)) {
      node.awaitRole("alone");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_server_without_contexts_has_no_sessions() throws Exception {
    assertReports(new Jetty(newest(), directory), "{webApplications: {count: 0, sessionCount: 0}}");
  }

  @Test
  void http2_virtual_threads_and_a_session_store_are_reported() throws Exception {
    assertReports(
        new Jetty(newest().within(21, 25), directory)
            .withModules("threadpool-virtual,http2c,session-store-file"),
        "{configuration: {enableHttp2: true, virtualThreads: true, sessionStore: 'File'}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ee8", "ee9"})
  void an_application_of_an_older_edition_counts_beside_one_of_ee10(String edition)
      throws Exception {
    var server = server(newest(), directory).withEdition(edition, "PLANTED-old");
    try (var node = RunningServer.start(server.deploy("PLANTED-old", WebArchive.distributable()))) {
      server.user().send("GET", "/PLANTED-one/session.jsp");
      server.user().send("GET", "/PLANTED-old/session.jsp");
      node.awaitNext(
          "{webApplications: {count: 2, runningCount: 2, distributableCount: 2, sessionCount: 2}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void javalins_virtual_threads_and_tls_on_a_port_that_also_takes_plain_http_are_seen()
      throws Exception {
    var libraries = Artifacts.folder("javalin", "io.javalin:javalin:6.7.0");
    assertReports(
        new EmbeddedProgram(
            "jetty", "javalin/", newest().within(21, 25), directory, libraries, false),
        "{configuration: {connectorCount: 1, insecure: false, virtualThreads: true}}");
  }

  @Test
  void a_database_for_sessions_is_reported() throws Exception {
    var server =
        new Jetty(
            newest(),
            directory,
            "db-connection-type=driver",
            "jetty.session.jdbc.driverClass=org.h2.Driver",
            "jetty.session.jdbc.driverUrl=jdbc:h2:mem:PLANTED");
    assertReports(
        server
            .withModules("session-store-jdbc")
            .withLibraries(ServerFiles.of("h2", Run.newest("h2").version())),
        "{configuration: {sessionStore: 'Jdbc'}}");
  }

  @Test
  void the_first_in_a_program_stays_the_server_and_is_followed() throws Exception {
    var libraries =
        Artifacts.folder(
            "jetty-" + EMBEDDED,
            "org.eclipse.jetty.ee10:jetty-ee10-servlet:" + EMBEDDED,
            "org.eclipse.jetty:jetty-slf4j-impl:" + EMBEDDED);
    // The classes for web applications are not among them.
    var program = new EmbeddedProgram("jetty", Run.of(EMBEDDED), directory, libraries, false);
    try (var node = RunningServer.start(program)) {
      node.awaitRole("embedded");
      SecondInstance.assertIgnored(node, "{configuration: {maxThreads: 50}}");
      node.process().say("deploy");
      node.awaitNext(
          "{webApplications: {runningCount: 2}, configuration: {sessionStore: 'Cached'}}");
      node.process().say("deploy-core");
      node.awaitNext("{webApplications: {runningCount: 3}, configuration: {sessionStore: 'File'}}");
      node.assertPromisesKeptToTheEnd();
    }
  }
}
