package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Quarkus application that serves, one that cannot start, and one that is a tool. */
class QuarkusIT extends ServerTrial<BuiltApplication> {

  /** How a line begins in a Quarkus log file. */
  private static final String RECORD =
      "\\d{4}-\\d\\d-\\d\\d [\\d:,]+ \\S+ \\S+\\[\\d+\\] INFO +\\[%s\\] \\(%s\\) ";

  QuarkusIT() {
    super("quarkus", "alone", 1, BuiltApplication::ofQuarkus);
  }

  @Override
  Path files(String version) throws IOException {
    return BuiltApplication.quarkus(version);
  }

  @Override
  void use(RunningServer<BuiltApplication> node) throws Exception {
    var user = node.server().user();
    user.send("GET", "/take");
    user.send("GET", "/take");
    user.send("GET", "/pause/PLANTED-job");
    node.awaitNext(
        """
        {scheduledJobs: {count: 2, pausedCount: 1},
         agroalPools: {activeConnectionCount: 4, connectionCount: 4}}
        """);

    user.send("GET", "/give-back");
    user.send("GET", "/resume/PLANTED-job");
    node.awaitNext(
        """
        {scheduledJobs: {pausedCount: 0},
         agroalPools: {activeConnectionCount: 0, connectionCount: 4}}
        """);

    user.send("GET", "/pause-all");
    node.awaitNext("{scheduledJobs: {count: 2, pausedCount: 2}}");
  }

  @Override
  List<String> records() {
    return List.of(
        RECORD.formatted("io.quarkus", "main") + "Installed features",
        RECORD.formatted("usa.telemetry", "usage-telemetry"));
  }

  @Test
  void tls_is_reported_and_http2_that_is_off() throws Exception {
    var certificate = "quarkus.http.ssl.certificate.key-store-";
    var server =
        server(newest(), directory)
            .withTls(certificate + "file", certificate + "password")
            .with("quarkus.http.ssl-port=" + Ports.free(1).get(0), "quarkus.http.http2=OFF");
    assertReports(
        server,
        """
        {configuration: {insecure: false, enableHttp2: false},
         httpServers: {count: 2, secureCount: 1}}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"waiting", "endless"})
  void an_application_with_a_program_of_its_own_reports_the_same(String program) throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).as(program))) {
      node.awaitRole("alone");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void it_obeys_an_opt_out_in_its_own_configuration() throws Exception {
    OwnSwitch.assertObeysItsConfiguration(server(newest(), directory));
  }
}
