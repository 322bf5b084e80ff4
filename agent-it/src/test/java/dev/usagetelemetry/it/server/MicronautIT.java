package dev.usagetelemetry.it.server;

import org.junit.jupiter.api.Test;

/** A program that serves with Micronaut, and one that uses Micronaut without a server. */
class MicronautIT extends ServerTrial<EmbeddedProgram> {

  MicronautIT() {
    super(
        "micronaut",
        "alone",
        1,
        (run, directory) ->
            new EmbeddedProgram(
                "micronaut", run.version().startsWith("4.") ? run : run.within(25, 25), directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    node.server().user(0).send("GET", "/PLANTED/answer");
    node.awaitNext("{connections: {count: 1}}");
  }

  @Test
  void it_obeys_an_opt_out_in_its_own_configuration() throws Exception {
    OwnSwitch.assertObeysItsConfiguration(server(newest(), directory));
  }
}
