package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.OptInTrial;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spring Boot applications with each of its web servers and two connection pools, and a tool. */
class SpringBootIT extends ServerTrial<BuiltApplication> {

  SpringBootIT() {
    super(
        "spring-boot",
        "alone",
        1,
        // The default: servlets on Tomcat.
        (run, directory) -> BuiltApplication.ofSpringBoot(run, directory, "web", "tomcat"));
  }

  /** The newest version that begins with this number. */
  private static Run newest(String generation) throws IOException {
    return TestedVersions.of("spring-boot").stream()
        .filter(version -> version.startsWith(generation))
        .findFirst()
        .map(Run::of)
        .orElseThrow();
  }

  /** It reports above its Tomcat, and follows its pool. */
  @Override
  Path files(String version) throws IOException {
    return BuiltApplication.springBoot(version, "web", "tomcat");
  }

  @Override
  void use(RunningServer<BuiltApplication> node) throws Exception {
    var server = node.server();
    server.user().send("GET", "/take");
    server.user().send("GET", "/take");
    var used = node.awaitRole("used");
    assertThat(used.at("/components/tomcat").asString())
        .startsWith(server.versionOf("tomcat-embed-core"));
    assertThat(used.at("/components/hikaricp").asString()).isEqualTo(server.versionOf("HikariCP"));
    assertThat(used.at("/configuration/springVersion").asString())
        .isEqualTo(server.versionOf("spring-core"));
    assertThat(used.at("/libraries/Jackson").asString())
        .isEqualTo(server.versionOf("jackson-databind"));
    assertThat(used.at("/libraries/Logback").asString())
        .isEqualTo(server.versionOf("logback-core"));
    server.user().send("GET", "/give-back");
    node.awaitNext("{hikariPools: {activeConnectionCount: 0}}");
  }

  @Override
  List<String> records() {
    return List.of(
        "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+\\S+  INFO \\d+ --- \\[PLANTED-application\\]"
            + " \\[usage-telemetry\\] usage\\.telemetry +: ");
  }

  @Test
  void where_it_asks_first_it_tells_nobody_anything_until_somebody_says_yes() throws Exception {
    OptInTrial.assertConsentIsObeyed(
        "SPRING_BOOT", directory, server(newest(), directory)::command);
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(
        directory, server(newest(), directory).with("logging.level.root=WARN"));
  }

  @Test
  void a_context_that_closes_and_runs_again_is_one_server_and_the_living_one_is_read()
      throws Exception {
    try (var node = RunningServer.start(server(newest(), directory))) {
      var user = node.server().user();
      user.send("GET", "/child");
      user.send("GET", "/take");
      var before = node.awaitNext("{hikariPools: {count: 1}}");
      user.send("GET", "/restart");
      var after = node.awaitNext("{hikariPools: {count: 0}}");
      assertThat(after.at("/uptime").asString()).isLessThan(before.at("/uptime").asString());
      assertThat(after.at("/beans")).isEqualTo(before.at("/beans"));
      user.send("GET", "/take");
      node.awaitRole("used-once");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void the_first_application_stays_the_server_while_others_come_and_go() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory))) {
      var first = node.awaitRole("alone");
      for (var step : List.of("started", "closed")) {
        node.server().user().send("GET", "/others");
        node.awaitNext("{}");
        var later = node.awaitNext("{}");
        assertThat(later.at("/configuration")).as(step).isEqualTo(first.at("/configuration"));
        assertThat(later.at("/components/tomcat"))
            .as(step)
            .isEqualTo(first.at("/components/tomcat"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"4, 25, true", "3, 25, true", "4, 17, false"})
  void virtual_threads_count_only_on_a_java_that_has_them(
      String generation, int java, boolean active) throws Exception {
    assertReports(
        server(newest(generation).within(java, java), directory)
            .with("spring.threads.virtual.enabled=1", "spring.main.keep-alive=true")
            .with("spring.main.web-application-type=none"),
        "{configuration: {web: 'None', virtualThreads: %s}}".formatted(active));
  }

  /** The build was made without virtual threads, and Spring keeps that choice. */
  @Test
  void the_setting_for_virtual_threads_says_nothing_about_a_processed_application()
      throws Exception {
    var server =
        BuiltApplication.ofProcessedSpringBoot(newest().within(21, 25), directory)
            .with("spring.threads.virtual.enabled=true");
    try (var node = RunningServer.start(server)) {
      var message = node.awaitNext("{configuration: {webServer: 'Tomcat'}}");
      assertThat(message.at("/configuration").has("virtualThreads")).isFalse();
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void an_application_follows_a_job_that_has_ended() throws Exception {
    try (var node =
        RunningServer.start(server(newest(), directory).with("planted.job-first=true"))) {
      node.awaitRole("alone");
    }
  }

  @ParameterizedTest
  @CsvSource({"3", "4"})
  void with_a_runner_that_never_returns_it_reports_as_itself(String generation) throws Exception {
    var server = server(newest(generation), directory).with("planted.endless=true");
    try (var node = RunningServer.start(server)) {
      node.awaitRole("alone");
      node.assertPromisesKept();
    }
  }

  @Test
  void tomcats_connection_pool_is_told_from_the_other() throws Exception {
    var pool = "spring.datasource.type=org.apache.tomcat.jdbc.pool.DataSource";
    try (var node = RunningServer.start(server(newest(), directory).with(pool))) {
      node.server().user().send("GET", "/take");
      assertThat(node.awaitRole("tomcat-pool").at("/components/tomcatJdbc").asString())
          .isEqualTo(node.server().versionOf("tomcat-jdbc"));
      node.assertPromisesKept();
    }
  }

  /** Netty has no servlets. The one of some versions is not available. */
  @ParameterizedTest
  @CsvSource({
    "Tomcat,web,tomcat,4,true",
    "Jetty,web,jetty,4,false",
    "Undertow,web,undertow,3,true",
    "Netty,webflux,reactor-netty,4.0,true"
  })
  void each_web_server_is_asked_itself_whether_it_has_tls(
      String name, String stack, String starter, String generation, boolean http2)
      throws Exception {
    var server =
        BuiltApplication.ofSpringBoot(newest(generation), directory, stack, starter)
            .withTls("server.ssl.key-store", "server.ssl.key-store-password")
            .with("server.http2.enabled=" + http2);
    try (var node = RunningServer.start(server)) {
      node.awaitNext(
          "{configuration: {web: '%s', webServer: '%s', insecure: false, enableHttp2: %s}}"
              .formatted(stack.equals("web") ? "Servlet" : "Reactive", name, http2));
      node.assertPromisesKept();
    }
  }

  @Test
  void a_tool_has_run_and_ended_as_without_an_agent() throws Exception {
    var tool = server(newest(), directory).as("tool");
    var result = tool.command().agent("").run();
    assertThat(result.exit()).isEqualTo(42);
    assertThat(result.out()).containsOnlyOnce("The answer is 42\n");
    // It counts as started, so the disclosure comes unless its exit is faster.
    var err = result.errOfTheProgram();
    assertThat(OurLines.disclosures(err)).isLessThanOrEqualTo(1);
    assertThat(OurLines.in(err)).hasSize((int) OurLines.disclosures(err));
    assertThat(err.strip()).isEqualTo(String.join("", OurLines.in(err)));
  }

  @Test
  void it_obeys_an_opt_out_in_its_own_configuration() throws Exception {
    OwnSwitch.assertObeysItsConfiguration(server(newest(), directory));
  }
}
