package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    SecondInstance.assertIgnored(node, "{configuration: {enableCors: false}}");
  }

  @Test
  void settings_are_read_as_micronaut_has_understood_them() throws Exception {
    assertReports(
        server(newest(), directory)
            .with(
                "micronaut.environments=test,cloud",
                "micronaut.server.ssl.enabled=true",
                "micronaut.server.ssl.port=0",
                "micronaut.server.ssl.key-store.path=file:${planted.keys}",
                "micronaut.server.ssl.key-store.type=PKCS12",
                "micronaut.server.ssl.key-store.password=" + Certificate.PASSWORD,
                "micronaut.server.http-version=2.0",
                "micronaut.server.cors.enabled=yes",
                "micronaut.server.threadSelection=auto"),
        """
        {configuration: {insecure: false, enableHttp2: true, enableCors: true,
                         threadSelection: 'Auto', cloud: true, test: true}}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Io", "Blocking"})
  void the_threads_of_controllers_are_named(String selection) throws Exception {
    assertReports(
        server(newest(), directory).with("micronaut.server.thread-selection=" + selection),
        "{configuration: {threadSelection: '%s'}}".formatted(selection));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_controller_that_allows_other_sites_counts_without_the_setting(Run run) throws Exception {
    assertReports(
        server(run, directory).with("planted.shared=true"), "{configuration: {enableCors: true}}");
  }

  @Test
  void it_obeys_an_opt_out_in_its_own_configuration() throws Exception {
    OwnSwitch.assertObeysItsConfiguration(server(newest(), directory));
  }
}
