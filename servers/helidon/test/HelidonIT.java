package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs with Helidon SE and MP. */
class HelidonIT extends ServerTrial<EmbeddedProgram> {

  HelidonIT() {
    super(
        "helidon",
        "alone",
        1,
        (run, directory) -> new EmbeddedProgram("helidon", run.within(21, 25), directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/second");
    node.awaitNext(
        """
        {configuration: {insecure: false}, listeners: {count: 3, httpsCount: 1, connectionCount: 1}}
        """);
    user.send("GET", "/PLANTED/no-second");
    node.awaitNext("{configuration: {insecure: true}, listeners: {count: 1, httpsCount: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void microprofile_reports_as_helidon(Run run) throws Exception {
    assertReports(
        server(run, directory).with("mp"),
        """
        {version: '%s', configuration: {microProfile: true, insecure: true}, listeners: {count: 1}}
        """
            .formatted(run.version()));
  }

  @Test
  void the_web_server_needs_no_other_module() throws Exception {
    var run = newest().within(21, 25);
    var libraries =
        Artifacts.folder(
            "helidon-se-" + run.version(),
            "io.helidon.webserver:helidon-webserver:" + run.version());
    assertReports(
        new EmbeddedProgram("helidon", run, directory, libraries, false),
        "{configuration: {enableHttp2: false, microProfile: false}, listeners: {count: 1}}");
  }
}
