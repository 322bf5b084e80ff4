package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A message describes the wars that run in a real container. The war has no hook for its removal
 * and never unloads, so only the container's own state shows that it has ended.
 */
class WarsIT {
  private static final String FIRST =
      "{version: '1.0.0', web: {workers: 10}, components: {hikaricp: '5.1.0'}}";
  private static final String SECOND =
      "{version: '2.0.0', web: {workers: 20}, components: {hikaricp: '6.3.3'}}";
  private static final String SWITCH =
      """
      "optOut": { "setting": "quiet", "if": "resource('store.properties', 'quiet') exists" },
      """;
  private static final String STOP_OF_THE_LATEST =
      """
      "halt": { "on": "exit of store.Store.haltOnRequest()", "if": "this = store", "means": "stopping" },
      """;

  @TempDir static Path classes;
  @TempDir Path directory;
  @AutoClose private Receiver receiver;
  @AutoClose private JavaProcess process;

  private interface Deployer {
    void deploy(String name, WebArchive war) throws IOException;
  }

  private interface Remover {
    void remove(String name) throws IOException;
  }

  @BeforeAll
  static void compile() throws IOException {
    var api = Artifacts.classPath("servlet-api", "jakarta.servlet:jakarta.servlet-api:6.0.0");
    ClientSources.compile(
        Built.jdk(),
        api + File.pathSeparator + pool(1) + "/*",
        List.of("wars/Store.java", "wars/FailingInitializer.java"),
        classes);
    ClientSources.compile(
        Built.jdk(),
        api + File.pathSeparator + h2("2.4.240") + "/*",
        "wars/Database.java",
        classes);
  }

  @Test
  void tomcat_reports_a_war_that_is_deployed_again() throws Exception {
    var tomcat = tomcat();
    assertFollowsRedeployment(tomcat, tomcat::deploy, tomcat::undeploy);
  }

  @Test
  void jetty_reports_a_war_that_is_deployed_again() throws Exception {
    var jetty = new Jetty(Run.newest("jetty"), directory);
    assertFollowsRedeployment(jetty, jetty::deploy, jetty::undeploy);
  }

  @Test
  void wildfly_reports_a_war_that_is_deployed_again() throws Exception {
    var wildfly = WildFly.alone(Run.newest("wildfly"), directory);
    var folder = wildfly.prepare().resolve("deployments");
    assertFollowsRedeployment(
        wildfly, (name, war) -> war.write(folder.resolve(name + ".war")), wildfly::undeploy);
  }

  @Test
  void open_liberty_gives_no_evidence_so_what_differs_is_left_out() throws Exception {
    var liberty = new OpenLiberty(Run.newest("open-liberty"), directory);
    liberty.prepare();
    redeploy(liberty, liberty::deploy, liberty::undeploy);
    assertOnlyTheNewPoolIsKnown();
  }

  @Test
  void glassfish_gives_no_evidence_so_what_differs_is_left_out() throws Exception {
    var glassfish = new GlassFish(Run.newest("glassfish"), directory);
    var file = glassfish.applications().resolve("store.war");
    redeploy(glassfish, (name, war) -> war.write(file), name -> Files.delete(file));
    assertOnlyTheNewPoolIsKnown();
  }

  @Test
  void a_product_whose_only_war_has_failed_sends_nothing_until_another_runs() throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, "");
    tomcat.undeploy("store");
    await("1stopped");
    tomcat.deploy("broken", war(3, "fails"));
    await("3failed");
    var sent = awaitTwoTurnsOfTheSchedule();

    assertThat(awaitTwoTurnsOfTheSchedule()).isEqualTo(sent);

    tomcat.deploy("store", war(2, ""));
    receiver.awaitNext(SECOND);
  }

  @Test
  void a_war_whose_initializer_has_thrown_does_not_count_although_tomcat_keeps_its_loader()
      throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, "");
    var service = "WEB-INF/classes/META-INF/services/jakarta.servlet.ServletContainerInitializer";
    tomcat.deploy("broken", war(3, "").with(service, "store.FailingInitializer"));
    await("3started");
    Wait.until("the failure", () -> tomcat.log(process).contains("The initializer has failed"));

    receiver.awaitNext(any -> true);
    receiver.awaitNext(FIRST);
  }

  /** Waits until {@code status} has named three times for a message, and counts what has come. */
  private int awaitTwoTurnsOfTheSchedule() {
    var seconds = new HashSet<String>();
    Wait.until(
        "the schedule to move on",
        () -> {
          var status = AgentTool.in(directory).succeed("status --json %s", process.pidOfJvm());
          seconds.add(Receiver.parse(status).path("nextReport").asString());
          return seconds.size() == 3;
        });
    return receiver.bodies().size();
  }

  @Test
  void a_second_war_counts_only_while_it_runs() throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, "");
    tomcat.deploy("broken", war(3, "fails"));
    await("3failed");
    receiver.awaitNext(FIRST);

    tomcat.deploy("second", war(2, "leaks"));
    await("2started");
    receiver.awaitNext("{components: {hikaricp: '5.1.0', hikaricpCopy2: '6.3.3'}}");
    assertThat(receiver.awaitNext(any -> true).propertyNames()).doesNotContain("version", "web");
    assertThat(AgentTool.in(directory).succeed("explain %s", process.pidOfJvm()))
        .contains("differs between the deployments")
        .doesNotContain("Check these captures");

    tomcat.undeploy("second");
    receiver.awaitNext(FIRST);
    receiver.awaitNext("{components: {hikaricp: '5.1.0', hikaricpCopy2: '0.0.0'}}");
    assertThat(process.console()).doesNotContain("Illegal access");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "tcpShutdown"})
  void the_server_of_a_removed_war_is_listed_only_if_the_war_has_left_it_running(String tidyEnd)
      throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, "");
    tomcat.deploy("tidy", database("2.0.206", tidyEnd));
    receiver.awaitNext("{components: {h2: '2.0.206'}}");
    tomcat.deploy("leaky", database("2.4.240", "leaks"));
    receiver.awaitNext("{components: {h2: '2.0.206', h2Copy2: '2.4.240'}}");

    tomcat.undeploy("tidy");
    await("2.0.206stopped");
    receiver.awaitNext(message ->
        message.at("/components/h2").asString("").equals("2.4.240")
            && !message.at("/components").has("h2Copy2"));

    tomcat.undeploy("leaky");
    receiver.awaitNext("{components: {h2: '0.0.0'}}");
  }

  @Test
  void a_product_whose_switch_was_in_a_removed_war_sends_nothing() throws Exception {
    var jetty = new Jetty(Run.newest("jetty"), directory);
    start(jetty, jetty::deploy, SWITCH);
    jetty.undeploy("store");
    await("1stopped");
    var sent = awaitTwoTurnsOfTheSchedule();

    assertThat(awaitTwoTurnsOfTheSchedule()).isEqualTo(sent);
  }

  @Test
  void the_switch_of_an_older_war_counts_too() throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, SWITCH);
    tomcat.deploy("second", war(2, ""));
    receiver.awaitNext(message -> !message.has("version"));
    Files.writeString(
        directory.resolve("PLANTED-base/webapps/store/WEB-INF/classes/store.properties"), "quiet");

    assertHeldBack("not sent, since you have opted out");
  }

  @Test
  void a_war_that_has_stopped_behind_a_newer_one_gives_no_values_but_can_opt_out()
      throws Exception {
    var tomcat = tomcat();
    start(tomcat, tomcat::deploy, SWITCH, STOP_OF_THE_LATEST);
    tomcat.deploy("second", war(2, "halts"));
    receiver.awaitNext(message -> !message.has("version"));
    Files.delete(directory.resolve("1started"));
    tomcat.deploy("third", war(1, ""));
    await("1started");
    receiver.awaitNext(message -> !message.has("version"));

    Files.createFile(directory.resolve("2halt"));
    receiver.awaitNext(FIRST);
    Files.writeString(
        directory.resolve("PLANTED-base/webapps/second/WEB-INF/classes/store.properties"), "quiet");

    assertHeldBack("not sent, since you have opted out");
  }

  private void assertHeldBack(String line) {
    process.awaitOnConsole(line);
    var sent = receiver.bodies().size();
    Wait.until(() -> process.console().indexOf(line) < process.console().lastIndexOf(line));
    assertThat(receiver.bodies()).hasSize(sent);
  }

  private void assertOnlyTheNewPoolIsKnown() {
    receiver.awaitNext("{components: {hikaricp: '6.3.3'}}");
    assertThat(receiver.awaitNext(any -> true).propertyNames()).doesNotContain("version", "web");
  }

  private void assertFollowsRedeployment(RealServer server, Deployer deployer, Remover remover)
      throws IOException {
    redeploy(server, deployer, remover);
    assertThat(receiver.awaitNext(SECOND).at("/components").propertyNames())
        .doesNotContain("hikaricpCopy2");
    Wait.until("the log to have it", () -> server.log(process).contains("\"2.0.0\""));
    assertThat(process.console()).doesNotContain("Illegal access");
  }

  private void redeploy(RealServer server, Deployer deployer, Remover remover) throws IOException {
    start(server, deployer, "");
    remover.remove("store");
    await("1stopped");
    deployer.deploy("store", war(2, ""));
    await("2started");
  }

  private void start(RealServer server, Deployer deployer, String optOut) throws IOException {
    start(server, deployer, optOut, "");
  }

  /** Starts a container with a vendor's jar, and returns once the first release has reported. */
  private void start(RealServer server, Deployer deployer, String optOut, String stop)
      throws IOException {
    receiver = server.receiver();
    Files.writeString(
        directory.resolve("store.json"),
        """
        { "id": "store", "product": "Store", %s
          "capture": {
            "store": { "on": "exit of store.Store.contextInitialized(..)", "means": "started" },
            %s
            "settings": { "on": "construction of store.Store$Settings()", "keep": "settled" } },
          "message": {
            "version": { "version": "resource('store.properties', 'version')", "about": "Version" },
            "web": { "workers": { "number": "settings.workers", "about": "Workers" } } } }
        """
            .formatted(optOut, stop));
    AgentTool.in(directory)
        .succeed(
            "brand vendor.jar --profile store.json --set company=Vendor --set endpoint="
                + receiver.url());
    process =
        server
            .command()
            .agent(directory.resolve("vendor.jar"), "first-report=1s,interval=1s")
            .start();
    server.awaitUp(process);
    deployer.deploy("store", war(1, ""));
    receiver.awaitNext(FIRST);
  }

  private WebArchive war(int release, String flag) throws IOException {
    return WebArchive.withListener("store.Store")
        .with("WEB-INF/classes", classes)
        .with("WEB-INF/lib", pool(release))
        .with(
            "WEB-INF/classes/store.properties",
            "version=%1$s.0.0\nworkers=%1$s0\nmarks=%2$s/%1$s\n%3$s"
                .formatted(release, directory, flag));
  }

  private WebArchive database(String version, String flag) throws IOException {
    return WebArchive.withListener("store.Database")
        .with("WEB-INF/classes", classes)
        .with("WEB-INF/lib", h2(version))
        .with(
            "WEB-INF/classes/database.properties",
            "port=%s\nmarks=%s/%s\n%s".formatted(Ports.free(1).get(0), directory, version, flag));
  }

  private static Path h2(String version) throws IOException {
    return Artifacts.folder("h2-of-a-war-" + version, "com.h2database:h2:" + version);
  }

  private static Path pool(int release) throws IOException {
    var version = release == 1 ? "5.1.0" : "6.3.3";
    return Artifacts.folder("pool-of-a-war-" + version, "com.zaxxer:HikariCP:" + version);
  }

  private Tomcat tomcat() throws IOException {
    return new Tomcat(Run.newest("tomcat"), directory);
  }

  private void await(String mark) {
    Wait.until(mark, () -> Files.exists(directory.resolve(mark)));
  }
}
