package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.QuietLog;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server's own log file is enough to show what is sent. The standard streams are discarded here,
 * since the copy on standard error would hide a log file that the agent does not recognize.
 */
class OwnLogFileIT {

  private static final String DISCLOSURE = "collects usage data";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tomcat",
        "wildfly",
        "open-liberty",
        "keycloak",
        "kafka",
        "cassandra",
        "opensearch",
        "neo4j",
        "rocketmq",
        "solr",
        "ignite",
        "infinispan",
        "activemq",
        "artemis",
        "hadoop"
      })
  void a_server_without_a_console_discloses_once_and_sends(String id) throws Exception {
    assertLogFileSuffices(stock(id));
  }

  @Test
  void payara_micro_needs_only_the_file_of_logtofile() throws Exception {
    assertLogFileSuffices(PayaraMicro.alone(Run.newest("payara-micro"), directory).loggingToFile());
  }

  @Test
  void trino_needs_only_the_file_of_its_log_path() throws Exception {
    var trino = Trino.coordinator(Run.newest("trino"), directory);
    assertLogFileSuffices(trino.with("log.path=" + directory.resolve("server.log")));
  }

  /** Its launcher reads standard error through a pipe, which therefore cannot be discarded. */
  @Test
  void elasticsearch_needs_no_copy_on_standard_error() throws Exception {
    var server = stock("elasticsearch");
    try (var receiver = server.receiver();
        var process =
            redirected(server, QuickSettings.reportingTo(receiver) + ",console=never", ">/dev/null")
                .start()) {
      Wait.until("two messages", () -> receiver.bodies().size() > 1 || !process.isAlive());

      assertThat(process.console()).doesNotContain(DISCLOSURE);
      assertShown(receiver, server.log(process));
    }
  }

  /** Nobody reads the standard streams of such a server once asadmin has ended. */
  @ParameterizedTest
  @ValueSource(strings = {"glassfish", "payara"})
  void a_domain_in_the_background_needs_only_its_server_log(String product) throws Exception {
    // GlassFish sometimes starts without writing its log, with or without an agent.
    for (var attempt = 0; attempt < 8; attempt++) {
      var folder = directory.resolve("attempt-" + attempt);
      var server =
          product.equals("payara")
              ? GlassFish.payaraServer(Run.newest("payara-micro"), Files.createDirectory(folder))
              : new GlassFish(Run.newest("glassfish"), Files.createDirectory(folder));
      try (var receiver = server.receiver()) {
        var ledger = folder.resolve("ledger");
        var name = product.equals("payara") ? ",product=Payara" : "";
        server
            .daemon()
            .agent(QuickSettings.reportingTo(receiver) + ",ledger=" + ledger + name)
            .succeed();
        // A message or two may have been shown to asadmin while it waited for the start.
        var early = receiver.bodies().size();
        Wait.until(
            "three more messages, or one that was held back",
            () ->
                receiver.bodies().size() > early + 2
                    || (Files.exists(ledger) && Files.readString(ledger).contains("not be shown")));

        var isSending = receiver.bodies().size() > early + 2;
        assertThat(isSending).as("sends").isEqualTo(server.logFile().contains(DISCLOSURE));
        if (isSending) {
          assertShown(receiver, server.logFile());
          return;
        }
      } finally {
        server.stopDaemon();
      }
    }
    throw new AssertionError(product + " has never written its log");
  }

  private RealServer stock(String id) throws IOException {
    var trial = ServerTrial.of(id);
    return trial.server(trial.newest(), directory);
  }

  private static void assertLogFileSuffices(RealServer server) throws Exception {
    try (var receiver = server.receiver();
        var process =
            redirected(server, QuickSettings.reportingTo(receiver), ">/dev/null 2>&1").start()) {
      Wait.until("two messages", () -> receiver.bodies().size() > 1 || !process.isAlive());

      for (var stream : List.of("1", "2")) {
        assertThat(Files.readSymbolicLink(Path.of("/proc", process.pidOfJvm(), "fd", stream)))
            .hasToString("/dev/null");
      }
      assertShown(receiver, server.log(process));
    }
  }

  private static JavaCommand redirected(RealServer server, String settings, String redirection)
      throws IOException {
    return server
        .commandWithAgent(settings)
        .under("/bin/sh", "-c", "exec \"$@\" " + redirection, "sh");
  }

  private static void assertShown(Receiver receiver, String log) {
    assertThat(log).containsOnlyOnce(DISCLOSURE);
    QuietLog.assertShown(receiver, log);
  }
}
