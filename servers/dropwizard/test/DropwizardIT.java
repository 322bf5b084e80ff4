package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import org.junit.jupiter.api.Test;

/** A program that serves with Dropwizard, and Dropwizard's tools. */
class DropwizardIT extends ServerTrial<EmbeddedProgram> {

  DropwizardIT() {
    super(
        "dropwizard",
        "alone",
        1,
        (run, directory) -> new EmbeddedProgram("dropwizard", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    node.server().user(0).send("POST", "/tasks/PLANTED");
    node.awaitNext("{healthChecks: {count: 2}}");
  }

  @Test
  void release_2_reports_as_itself_and_not_as_jetty() throws Exception {
    assertReports(
        EmbeddedProgram.old("dropwizard", Run.of("2.1.12"), directory),
        """
        {version: '2.1.12', configuration: {insecure: true, serverType: 'Default', maxThreads: 1024},
         healthChecks: {count: 1}, tasks: {count: 2}, components: {jetty: '<any>'}}
        """);
  }

  @Test
  void the_first_application_stays_the_server_while_another_comes_and_goes() throws Exception {
    var server = server(newest().within(21, 25), directory);
    try (var node = RunningServer.start(server.with(server.resource("simple.yml").toString()))) {
      SecondInstance.assertIgnored(
          node,
          """
          {configuration: {insecure: false, serverType: 'Simple', maxThreads: 40,
                           virtualThreads: true}}
          """);
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
