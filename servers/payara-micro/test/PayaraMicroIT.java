package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Payara Micro: its jar alone, two embedded servers, and commands that start no server. */
class PayaraMicroIT extends ServerTrial<PayaraMicro> {

  /** Uses the data source that each application has. */
  private static final String QUERY =
      """
      <%@page import="java.sql.Connection,javax.naming.InitialContext,javax.sql.DataSource"%>
      <% try (Connection connection =
          ((DataSource) new InitialContext().lookup("java:comp/DefaultDataSource"))
              .getConnection()) { %>connected<% } %>
      """;

  private static final String SWITCH =
      "--disablephonehome or phone-home-runtime-configuration.enabled=false";

  PayaraMicroIT() {
    super(
        "payara-micro",
        "alone",
        2,
        // One application of two fails, and does not count.
        (run, directory) ->
            PayaraMicro.alone(run, directory)
                .deploy("PLANTED-a", WebArchive.running().with("query.jsp", QUERY))
                .deploy("PLANTED-b", WebArchive.failing()));
  }

  @Override
  void use(RunningServer<PayaraMicro> node) throws Exception {
    node.server().user().send("GET", "/PLANTED-a/query.jsp");
    node.awaitNext("{dataSources: {poolCount: 1}, applications: {sessionCount: 1}}");
  }

  /** A record of its log with several lines, between which the console has color codes. */
  @Override
  List<String> records() {
    return List.of(
        "\\[\\d{4}-\\d\\d-\\d\\dT\\S+] \\[].*INFO.*usage\\.telemetry.*] \\[\\[\\s+"
            + "Telemetry\\n-{9}\\n[^\\]]+]]");
  }

  @Test
  void services_count_wherever_they_were_turned_on_or_off() throws Exception {
    assertReports(
        PayaraMicro.alone(newest(), directory)
            .withTls()
            .withoutDataGrid()
            .set("health-check-service-configuration.enabled=true")
            .set("request-tracing-service-configuration.enabled=true")
            .deploy("PLANTED-a", WebArchive.running()),
        """
        {configuration: {clustering: false, insecure: false, listenerCount: 2, healthCheck: true,
                         requestTracing: true}}
        """);
  }

  @Test
  void two_in_programs_follow_applications_that_come_and_go_and_each_other() throws Exception {
    try (var pair = Cluster.startAfterFirst(PayaraMicro.pair(newest(), directory))) {
      var first = pair.awaitAgreement();
      var second = pair.without(first).node(0);

      var running = second.server().application("PLANTED-a", WebArchive.distributable());
      var failing = second.server().application("PLANTED-b", WebArchive.failing());
      second.process().say("deploy " + running);
      // The first web application starts the listener that serves it.
      second.awaitNext(
          "{applications: {runningCount: 1, distributableCount: 1}, configuration: {listenerCount:"
              + " 1}}");
      second.process().say("deploy " + failing);
      second.process().awaitOnConsole("nowhere.Listener");
      second.process().say("undeploy PLANTED-a");
      second.awaitNext("{applications: {runningCount: 0}}");
      assertThat(second.receiver().bodies()).noneMatch(body -> body.contains("\"runningCount\":2"));

      second.assertPromisesKept();
      pair.replace(first).assertPromisesKeptToTheEnd();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_own_telemetry_off_it_sends_nothing_and_says_so(Run run) throws Exception {
    OwnSwitch.assertOptsOut(server(run, directory), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_own_telemetry_on_it_sends(Run run) throws Exception {
    Offline.assertSends(PayaraMicro.alone(run, directory).phoningHome(), SWITCH);
  }

  @Test
  void its_configuration_opts_out_with_any_text_that_payara_takes_for_a_no() throws Exception {
    var server =
        PayaraMicro.alone(newest(), directory)
            .phoningHome()
            .set("phone-home-runtime-configuration.enabled=${ENV=PHONE_HOME}");
    Offline.assertOptsOut(server, server.command().variable("PHONE_HOME", "disabled"), SWITCH);
  }
}
