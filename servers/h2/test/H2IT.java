package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** H2's TCP server, its tools, and H2 as a library in a program that is not a server. */
class H2IT extends ServerTrial<H2> {

  H2IT() {
    super("h2", "alone", 1, H2::new);
  }

  @Override
  void use(RunningServer<H2> node) throws Exception {
    var server = node.server();
    try (var client = server.client("H2Client")) {
      for (var database : List.of("PLANTED-one", "PLANTED-two")) {
        client.execute("connect " + server.embeddedUrl(database));
        client.execute("close");
      }
      client.execute("connect " + server.url("PLANTED-one"));
      client.execute("CREATE TABLE PLANTED_T(id INT)");
      client.execute("CREATE VIEW PLANTED_V AS SELECT * FROM PLANTED_T");
      client.execute("connect " + server.url("PLANTED-two"));
      node.awaitNext(
          """
          {databases: {count: 2, persistentCount: 2, sessionCount: 2},
           tables: {count: 1, viewCount: 1}, connections: {count: 2}}
          """);

      client.execute("close");
      client.execute("DROP TABLE PLANTED_T CASCADE");
      node.awaitNext("{databases: {count: 1}, tables: {count: 0}}");
      client.execute("close");
      node.awaitNext("{connections: {count: 0}}");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", '-tcpShutdownForce'"})
  void it_reports_on_after_a_second_server_has_stopped(String force) throws Exception {
    var server = server(newest(), directory);
    var port = Ports.free(1).get(0);
    try (var node = RunningServer.start(server);
        var client = server.client("H2Client")) {
      client.execute("connect " + server.embeddedUrl("PLANTED-one"));
      client.execute("close");
      client.execute("connect " + server.url("PLANTED-one"));
      // This function runs H2's command line inside the JVM of the first server.
      client.execute("CREATE ALIAS H2 FOR 'org.h2.tools.Server.main'");
      client.execute(
          "CALL H2('-tcp', '-tcpPort', '%s', '-tcpPassword', 'x', '-ifNotExists')".formatted(port));
      client.execute(
          "CALL H2('-tcpShutdown', 'tcp://127.0.0.1:%s', '-tcpPassword', 'x'%s)"
              .formatted(port, force));
      client.execute("CREATE TABLE PLANTED_T(id INT)");

      node.awaitNext(
          "{configuration: {createMissing: false}, tables: {count: 1}, connections: {count: 1}}");
    }
  }

  @Test
  void the_automatic_server_of_a_database_does_not_hide_a_later_server() throws Exception {
    var h2 = server(newest(), directory);
    var port = Ports.free(1).get(0);
    try (var receiver = new Receiver();
        var program = h2.application(QuickSettings.reportingTo(receiver))) {
      program.execute("connect " + h2.embeddedUrl("PLANTED-one") + ";AUTO_SERVER=TRUE");
      program.execute("CREATE ALIAS H2 FOR 'org.h2.tools.Server.main'");
      receiver.awaitNext("{configuration: {allowOthers: true}}");

      program.execute("CALL H2('-tcp', '-tcpPort', '%s', '-tcpPassword', 'x')".formatted(port));
      receiver.awaitNext("{configuration: {allowOthers: false}}");

      program.execute(
          "CALL H2('-tcpShutdown', 'tcp://127.0.0.1:%s', '-tcpPassword', 'x')".formatted(port));
      receiver.awaitNext("{configuration: {allowOthers: true}}");
    }
  }

  @Test
  void it_reports_tls_and_its_other_servers() throws Exception {
    try (var network = Network.createIsolated(directory).orElseThrow()) {
      assertReports(
          server(newest(), directory)
              .with("-tcpSSL", "-tcpAllowOthers", "-ifNotExists", "-pg", "-web")
              .within(network),
          """
          {configuration: {insecure: false, allowOthers: true, createMissing: true,
             enablePgProtocol: true, enableWebConsole: true}}
          """);
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_console_and_a_port_for_postgresql_count_until_the_program_stops_them(Run run)
      throws Exception {
    try (var receiver = new Receiver();
        var program = server(run, directory).application(QuickSettings.reportingTo(receiver))) {
      for (var kind : List.of("tcp", "web", "pg")) {
        program.execute("start " + kind);
      }
      receiver.awaitNext("{configuration: {enablePgProtocol: true, enableWebConsole: true}}");
      program.execute("stop web");
      receiver.awaitNext("{configuration: {enablePgProtocol: true, enableWebConsole: false}}");
      program.execute("stop pg");
      receiver.awaitNext("{configuration: {enablePgProtocol: false}}");
    }
  }
}
