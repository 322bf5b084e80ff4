package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;

/** A program with Undertow that serves, and one that does not. */
class UndertowIT extends ServerTrial<EmbeddedProgram> {

  UndertowIT() {
    super(
        "undertow",
        "alone",
        1,
        (run, directory) -> new EmbeddedProgram("undertow", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/deploy");
    user.send("GET", "/PLANTED/deploy");
    assertThat(user.send("GET", "/PLANTED/deploy-failing")).isEqualTo("failed");
    user.send("GET", "/PLANTED-application-1/");
    node.awaitNext(
        "{webApplications: {sessionCount: 1, count: 2, runningCount: 2, servletCount: 2}}");
    user.send("GET", "/PLANTED/undeploy");
    node.awaitNext("{webApplications: {count: 1, runningCount: 1, sessionCount: 0}}");

    user.send("GET", "/PLANTED/second");
    var connected = node.server().user(1);
    connected.send("GET", "/PLANTED-application-0/");
    try {
      node.awaitNext(
          """
          {configuration: {insecure: false, enableAjp: true, enableHttp2: true, statistics: true,
                           ioThreadCount: 2, workerPoolSize: 7},
           listeners: {count: 4, httpCount: 2, httpsCount: 1, ajpCount: 1, connectionCount: 1}}
          """);
    } finally {
      // The JDK closes the connections of an HTTP client once the garbage collector has found it.
      Reference.reachabilityFence(connected);
    }
    user.send("GET", "/PLANTED/no-second");
    node.awaitNext("{configuration: {insecure: true, workerPoolSize: 7}, listeners: {count: 1}}");
  }
}
