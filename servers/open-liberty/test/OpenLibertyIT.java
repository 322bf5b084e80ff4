package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Open Liberty from the distribution, started by its own scripts in the foreground and in the
 * background; also its tools. With Equinox, a bundle sees only the packages that it imports and
 * {@code java.*}. If a server reports, woven code can reach the agent from there.
 */
class OpenLibertyIT extends ServerTrial<OpenLiberty> {

  OpenLibertyIT() {
    super("open-liberty", "alone", 1, OpenLiberty::new);
  }

  @Override
  void use(RunningServer<OpenLiberty> node) throws Exception {
    var server = node.server();
    server.deploy("PLANTED-a", WebArchive.running());
    server.deploy("PLANTED-b", WebArchive.running());
    server.deploy("PLANTED-c", WebArchive.failing());
    node.awaitNext("{applications: {count: 3, runningCount: 2, failedCount: 1}}");
    server.undeploy("PLANTED-a");
    node.awaitNext("{applications: {count: 2}}");

    server.addFeatures();
    node.awaitNext(
        """
        {configuration: {insecure: false}, features: {tls: true, configuredCount: 3},
         dataSources: {count: 1}}
        """);
  }

  /** The log consists of records, and the one disclosure is one of them. */
  @Override
  List<String> records() {
    return List.of(
        "(?m)^\\[\\d+/\\d+/\\d+, [\\d:]+ \\w+\\] [0-9a-f]{8} \\S+ +[A-Z] CWWKF0011I",
        "usage\\.telemetry +I \\nTelemetry\\n---------\\n");
  }

  @Test
  void each_feature_is_reported_in_whatever_case_it_was_written() throws Exception {
    var features =
        """
        ADMINCENTER-1.0 batch-2.1 CDI-4.0 concurrent-3.0 enterpriseBeansLite-4.0 faces-4.0 JDBC-4.3
        persistence-3.1 ldapregistry-3.0 mail-2.1 messaging-3.1 mpMetrics-5.1 mpconfig-3.1
        mpHealth-4.0 mpJwt-2.1 mpOpenApi-3.1 openidConnectClient-1.0 mpTelemetry-1.1 restfulws-3.1
        appSecurity-5.0 sessionCache-1.0 springBoot-3.0 xmlWS-4.0 webSocket-2.1
        """;
    assertReports(
        server(newest(), directory).withTlsOnlyAnd(features),
        """
        {features: {adminCenter: true, batch: true, cdi: true, concurrency: true, ejb: true,
                    faces: true, jdbc: true, jpa: true, ldap: true, mail: true, messaging: true,
                    metrics: true, microProfileConfig: true, microProfileHealth: true,
                    microProfileJwt: true, microProfileOpenApi: true, oidc: true,
                    openTelemetry: true, rest: true, security: true, sessionCache: true,
                    springBoot: true, webServices: true, webSocket: true}}
        """);
  }

  @Test
  void java_ee_is_told_from_jakarta_ee_and_a_rest_client_from_endpoints() throws Exception {
    assertReports(
        server(newest(), directory)
            .withTlsOnlyAnd("servlet-4.0 jaxrsClient-2.1 sessionDatabase-1.0"),
        """
        {configuration: {insecure: false, enableHttp: false, enableJavaEe: true},
         features: {pages: false, rest: false, sessionDatabase: true}}
        """);
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, server(newest(), directory).loggingWarningsOnly());
  }

  @Test
  void by_its_file_of_options_the_server_behind_speaks_and_whoever_starts_it_does_not()
      throws Exception {
    var server = server(newest(), directory);
    try (var receiver = new Receiver()) {
      Files.writeString(
          server.prepare().resolve("jvm.options"),
          "-javaagent:%s=%s\n".formatted(Built.agent(), QuickSettings.reportingTo(receiver)));
      try {
        var started = server.script("server", "start", OpenLiberty.NAME).run();
        assertThat(started.exit()).as(started.out()).isZero();
        assertThat(started.out()).doesNotContain("Telemetry\n");
        assertThat(started.err()).isEmpty();
        receiver.awaitMatch(ExpectedMessage.of(server, "alone"));
      } finally {
        var stopped = server.script("server", "stop", OpenLiberty.NAME).run();
        assertThat(stopped.exit()).as(stopped.out()).isZero();
        assertThat(stopped.out()).doesNotContain("Telemetry\n");
      }
      assertThat(server.log("console.log")).containsOnlyOnce("\nTelemetry\n---------\n");
      assertThat(server.log("messages.log")).containsOnlyOnce("\nTelemetry\n---------\n");
    }
  }
}
