package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs unmodified Eclipse GlassFish from its published distribution. */
class GlassFishIT extends ServerTrial<GlassFish> {

  private static final String SWITCH =
      "com.sun.enterprise.tools.admingui.NO_NETWORK=true or Payara's disable-phone-home";

  GlassFishIT() {
    super("glassfish", "alone", 1, GlassFish::new);
  }

  @Override
  void use(RunningServer<GlassFish> node) throws Exception {
    var application =
        WebArchive.distributable().write(node.server().applications().resolve("PLANTED-a.war"));
    node.awaitNext(
        """
        {applications: {distributableCount: 1},
         configuration: {listenerCount: '<positive>', insecure: false, plainListener: true}}
        """);
    node.server().visit("/PLANTED-a/session.jsp");
    node.awaitNext("{applications: {sessionCount: 1}}");
    Files.delete(application);
    node.awaitNext("{applications: {distributableCount: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_console_kept_off_the_network_it_sends_nothing_and_says_so(Run run)
      throws Exception {
    OwnSwitch.assertOptsOut(
        server(run, directory).with("-Dcom.sun.enterprise.tools.admingui.NO_NETWORK=true"), SWITCH);
  }

  @Test
  void a_payara_server_reports_neither_as_glassfish_nor_as_its_grid_or_its_database()
      throws Exception {
    var payara = GlassFish.payaraServer(Run.newest("payara-micro"), directory);
    try (var node = RunningServer.start(payara)) {
      // The first connection starts H2's server.
      payara.administer("ping-connection-pool H2Pool");
      // Outlasts the minute for which the agent waits for a server whose classes are loaded.
      Wait.pause(Duration.ofSeconds(70));

      assertThat(node.process().isAlive()).isTrue();
      assertThat(node.receiver().bodies()).isEmpty();
      assertThat(OurLines.in(payara.logFile() + node.process().console())).isEmpty();
    }
  }

  @Test
  void a_payara_server_that_is_named_sends_until_its_phone_home_is_disabled() throws Exception {
    var payara = GlassFish.payaraServer(Run.newest("payara-micro"), directory);
    try (var receiver = payara.receiver();
        var process = payara.start(QuickSettings.reportingTo(receiver) + ",product=Payara")) {
      assertThat(receiver.awaitAny().propertyNames())
          .containsExactly("uptime", "environment", "components");
      assertThat(String.join("\n", receiver.headerFields()) + receiver.bodies())
          .doesNotContainIgnoringCase("glassfish");
      assertThat(process.console()).contains("collects usage data about Payara");

      payara.administer("disable-phone-home");
      OwnSwitch.assertStopsSending(process, receiver, SWITCH);
    }
  }

  /** Of the stock domain's three listeners, only the second has TLS. */
  @Test
  void a_listener_that_is_disabled_does_not_count() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).without("http-listener-2"))) {
      WebArchive.running().write(node.server().applications().resolve("PLANTED-a.war"));
      node.awaitNext("{applications: {count: 1}, configuration: {insecure: true}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
