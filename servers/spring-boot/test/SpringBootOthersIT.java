package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ShadedJar;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Wait;
import dev.usagetelemetry.it.shop.Setup;
import dev.usagetelemetry.it.shop.Shape;
import dev.usagetelemetry.it.shop.SpringBootShop;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Old releases of Spring Boot, one of each way to start, and a web server that it does not know.
 */
class SpringBootOthersIT {

  private static final String OLD = "OldApplication";
  private static final String STARTER = "org.springframework.boot:spring-boot-starter";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"1.5.22.RELEASE", "2.0.9.RELEASE", "2.3.12.RELEASE", "2.5.15", "3.1.12", "3.4.5"})
  void an_old_web_application_reports_as_itself_until_it_is_closed(String version)
      throws IOException {
    var jars = Artifacts.classPath(name(version, Shape.WEB), STARTER + "-web:" + version);
    try (var receiver = new Receiver();
        var process = start(OLD, version, jars, receiver, "--server.port=0")) {
      var message =
          receiver.awaitNext(
              """
              {version: '%s', components: {tomcat: '<any>'}, beans: {count: '<positive>'},
               configuration: {web: 'Servlet', webServer: 'Tomcat', insecure: true, enableHttp2: false}}
              """
                  .formatted(version));
      assertThat(message.at("/uptime").asString()).isLessThan("00:00:50");
      PrintedSchema.of("spring-boot").assertValid(receiver.bodies());
      assertThat(OurLines.complaints(process.console())).isEmpty();
      assertThat(OurLines.disclosures(process.console())).isEqualTo(1);

      process.say("close");
      process.awaitOnConsole("It is closed");
      // A message may have been under way.
      var sent = receiver.bodies().size() + 1;
      Wait.pause(Duration.ofSeconds(6));
      assertThat(receiver.bodies()).hasSizeLessThanOrEqualTo(sent);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5.22.RELEASE", "2.3.12.RELEASE"})
  void an_old_worker_is_no_web_application(String version) throws IOException {
    var jars = Artifacts.classPath(name(version, Shape.WORKER), STARTER + ":" + version);
    try (var receiver = new Receiver();
        var process = start(OLD, version, jars, receiver, "--spring.profiles.active=a,b")) {
      var message = receiver.awaitNext("{configuration: {web: 'None', activeProfileCount: 2}}");
      assertThat(message.at("/configuration").has("insecure")).isFalse();
      assertThat(OurLines.complaints(process.console())).isEmpty();
    }
  }

  @Test
  void a_runner_that_loops_reports_after_a_minute_only_if_a_policy_labels_it() throws IOException {
    var jars = Artifacts.classPath(name("3.4.5", Shape.WORKER), STARTER + ":3.4.5");
    var classes =
        ClientSources.compile(Built.jdk(), jars, "spring-boot/LoopingRunner.java", directory);
    Function<Receiver, JavaCommand> runner =
        receiver ->
            new JavaCommand(directory)
                .main(classes + File.pathSeparator + jars, "planted.LoopingRunner")
                .variable("USAGE_TELEMETRY_UNKNOWN_SERVERS", "true")
                .agent(QuickSettings.reportingTo(receiver));
    try (var silent = new Receiver();
        var unlabeled = runner.apply(silent).start();
        var receiver = new Receiver();
        var labeled = LabelingPolicy.apply(runner.apply(receiver), receiver, directory).start()) {
      receiver.awaitNext(
          "{version: '3.4.5', configuration: {web: 'None'}, beans: {count: '<positive>'}}");
      receiver.awaitNext("{version: '3.4.5'}");

      assertThat(labeled.console()).containsOnlyOnce("usage data about Spring Boot");
      assertThat(OurLines.in(unlabeled.console())).isEmpty();
      assertThat(silent.bodies()).isEmpty();
    }
  }

  /** Before 2.7, Spring Boot itself takes the application's version for its own. */
  @ParameterizedTest
  @CsvSource({"2.5.15, ''", "3.4.5, 3.4.5"})
  void in_one_shaded_jar_it_sends_its_own_version_or_none(String version, String sent)
      throws IOException {
    var libraries = Artifacts.folder(name(version, Shape.WORKER), STARTER + ":" + version);
    var jar = ShadedJar.of(libraries, directory.resolve("shop.jar"));
    try (var receiver = new Receiver();
        var process = start(OLD, version, jar.toString(), receiver)) {
      assertThat(receiver.awaitAny().at("/version").asString("")).isEqualTo(sent);
      assertThat(String.join("", receiver.bodies()))
          .as(process.console())
          .doesNotContain(ShadedJar.VERSION);
    }
  }

  @Test
  void an_application_that_needs_more_than_a_minute_to_start_is_still_spring_boot()
      throws IOException {
    var jars = Artifacts.classPath(name("3.4.5", Shape.WEB), STARTER + "-web:3.4.5");
    try (var receiver = new Receiver();
        var process = start(OLD, "3.4.5", jars, receiver, "--server.port=0", "--migration=65")) {
      assertThat(receiver.awaitAny().at("/version").asString()).isEqualTo("3.4.5");
      assertThat(process.console()).contains("usage data about Spring Boot");
    }
  }

  @Test
  void an_old_application_in_somebody_elses_server_is_only_a_component() throws IOException {
    var shop = new SpringBootShop("1.5.22.RELEASE", Shape.DEPLOYED);
    shop.build(directory);
    try (var receiver = new Receiver();
        var process =
            shop.withAgent(new Setup(), directory, QuickSettings.reportingTo(receiver)).start()) {
      receiver.awaitNext("{components: {springBoot: '1.5.22.RELEASE'}}");
      assertThat(AgentTool.in(directory).succeed("status " + process.pidOfJvm()))
          .contains("Apache Tomcat");
    }
  }

  @Test
  void of_two_deployed_applications_each_spring_boot_counts_until_it_is_removed()
      throws IOException {
    var newest = TestedVersions.newest("spring-boot");
    var tomcat = new Tomcat(Run.newest("tomcat"), directory).deploy("old", archive("3.4.5"));
    var later = archive(newest);
    try (var receiver = new Receiver();
        var process = tomcat.start(tomcat.command().agent(QuickSettings.reportingTo(receiver)))) {
      tomcat.deploy("new", later);
      process.awaitOnConsole("new.war] has finished");
      receiver.awaitNext(
          "{webApplications: {count: 2}, components: {springBoot: '3.4.5', springBootCopy2: '%s'}}"
              .formatted(newest));

      tomcat.undeploy("old");
      var alone = receiver.awaitNext("{components: {springBoot: '%s'}}".formatted(newest));
      assertThat(alone.at("/components").has("springBootCopy2")).isFalse();
    }
  }

  private WebArchive archive(String version) throws IOException {
    var shop = new SpringBootShop(version, Shape.DEPLOYED);
    shop.build(directory.resolve(version));
    return shop.archive();
  }

  @Test
  void on_armeria_it_does_not_claim_to_be_no_web_application() throws IOException {
    var jars =
        Artifacts.classPath(
            "armeria",
            "com.linecorp.armeria:armeria-spring-boot3-starter:1.31.1",
            "org.slf4j:slf4j-api:2.0.16");
    try (var receiver = new Receiver();
        var process =
            start(
                "ArmeriaApplication",
                "3",
                jars,
                receiver,
                "--armeria.ports[0].address=127.0.0.1",
                "--armeria.ports[0].port=0")) {
      var message =
          receiver.awaitNext(
              "{configuration: {webServer: 'Other', insecure: true}, components: {netty: '<any>'}}");
      assertThat(message.at("/configuration").has("web")).isFalse();
      assertThat(OurLines.complaints(process.console())).isEmpty();
    }
  }

  @Test
  void tls_and_tasks_that_an_application_sets_up_in_its_code_are_seen() throws IOException {
    var jars =
        Artifacts.classPath(
            "spring-boot-jetty",
            STARTER + "-web:3.5.7",
            STARTER + "-jetty:3.5.7",
            "-" + STARTER + "-tomcat");
    var keys = "--planted.keys=" + Certificate.createIn(directory);
    try (var receiver = new Receiver();
        var process = start("JettyApplication", "3", jars, receiver, keys)) {
      receiver.awaitNext(
          """
          {configuration: {webServer: 'Jetty', insecure: false},
           scheduledTasks: {count: 2, cronCount: 1, fixedRateCount: 1, fixedDelayCount: 0}}
          """);
      assertThat(OurLines.complaints(process.console())).isEmpty();
    }
  }

  /** The shops have the same libraries. */
  private static String name(String version, Shape shape) {
    return "shop-spring-boot-" + version + "-" + shape;
  }

  private JavaProcess start(
      String main, String version, String jars, Receiver receiver, String... arguments)
      throws IOException {
    var jdk = version.compareTo("3") < 0 ? Jdk.required(8) : Built.jdk();
    var source = "spring-boot/" + main + ".java";
    var classes = ClientSources.compile(jdk, jars, source, directory.resolve("classes"));
    var process =
        new JavaCommand(directory)
            .on(jdk)
            .option("-Xmx200m")
            .main(classes + File.pathSeparator + jars, "planted." + main, arguments)
            .argument("--server.address=127.0.0.1")
            .agent(QuickSettings.reportingTo(receiver))
            .start();
    process.awaitOnConsole("It runs");
    return process;
  }
}
