package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs unmodified Eclipse GlassFish from its published distribution. */
class GlassFishIT extends ServerTrial<GlassFish> {

  private static final String SWITCH =
      "com.sun.enterprise.tools.admingui.NO_NETWORK or Payara's disable-phone-home";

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
  void a_payara_server_sends_without_a_version_until_its_phone_home_is_disabled() throws Exception {
    var payara = GlassFish.payaraServer(Run.newest("payara-micro"), directory);
    try (var node = RunningServer.start(payara)) {
      assertThat(node.receiver().awaitAny().propertyNames())
          .contains("uptime")
          .doesNotContain("version");
      payara.administer("disable-phone-home");
      OwnSwitch.assertStopsSending(node.process(), node.receiver(), SWITCH);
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
