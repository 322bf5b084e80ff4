package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Profiles without a start, above all the Spring Boot profile of the profile reference. All
 * programs with a framework share one class path, as they might on one image.
 */
@Tag("full")
@Tag("any-jdk")
class ShortProfileIT {

  private static final String BOOT = "3.5.9";
  private static final String SHOP = "com.example.shop.Shop";
  private static final String BLOG = "org.example.blog.Blog";
  private static final String NO_PORT = "no open port, although a capture of Beacon has fired";

  /** Longer than a port has to stay open, plus the time until the first message. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(8);

  @TempDir static Path classes;
  private static String classPath;

  @TempDir Path directory;
  private Receiver vendor;

  @BeforeAll
  static void compilePrograms() throws IOException {
    var libraries =
        Artifacts.classPath(
            "spring-boot-web-" + BOOT, "org.springframework.boot:spring-boot-starter-web:" + BOOT);
    var sources =
        List.of(
            "short/Shop.java",
            "short/Blog.java",
            "short/Export.java",
            "short/Kiosk.java",
            "short/Beacon.java");
    classPath =
        ClientSources.compile(Built.jdk(), libraries, sources, classes)
            + File.pathSeparator
            + libraries;
  }

  @BeforeEach
  void startEndpoint() throws IOException {
    vendor = new Receiver();
  }

  @AfterEach
  void stopEndpoint() {
    vendor.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_product_reports_its_release_and_its_beans_while_its_framework_runs(boolean isBehindPlain)
      throws Exception {
    brand(profileOfTheManual());
    try (var shop = branded(SHOP, isBehindPlain).argument("--shop.workers=7").start()) {
      var values = "{configuration: {workerCount: 7, guestCheckout: true}, products: {count: 2}}";
      var message = vendor.awaitNext(values);
      assertThat(message.at("/version").asString()).isEqualTo("2.4.1");
      assertThat(message.at("/components/springBoot").asString()).isEqualTo(BOOT);
      assertThat(vendor.headerFields()).contains("usage-telemetry-product: shop");
      assertThat(shop.out()).containsSubsequence("Started Shop", "about Example Shop");

      shop.say("stop");
      shop.awaitOnConsole("the shop is closed");
      // One message may have been on its way.
      var atMost = vendor.bodies().size() + 1;
      Wait.pause(Duration.ofSeconds(4));
      assertThat(vendor.bodies()).hasSizeLessThanOrEqualTo(atMost);

      shop.say("start");
      vendor.awaitNext(values);
      assertThat(OurLines.disclosures(shop.console())).isOne();
    }
    var schema =
        new JavaCommand(directory).jar(jar(), "dictionary", "shop", "--format", "json-schema");
    new PrintedSchema(schema.succeed().out()).assertValid(vendor.bodies());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void another_vendors_application_and_a_tool_do_not_report_as_the_product(boolean isBehindPlain)
      throws Exception {
    var inSharedCode =
        "\"spring\": { \"on\": \"construction of org.springframework.boot.SpringApplication(..)\" },"
            + "\"library\": { \"on\": \"entry of org.example.blog.Blog.main(..)\", \"after\": \"catalog\" },";
    brand(profileOfTheManual().replace("\"capture\": {", "\"capture\": {" + inSharedCode));
    try (var blog = branded(BLOG, isBehindPlain).start();
        var tool = branded("com.example.shop.Export", isBehindPlain).start()) {
      blog.awaitOnConsole(isBehindPlain ? "usage data about" : "Started Blog");
      Wait.pause(QUIET_PERIOD);
      assertThat(tool.awaitExit()).isZero();
      assertThat(tool.console().strip()).isEqualTo("exported");
      assertThat(blog.console()).doesNotContain("Example Shop");
      assertThat(OurLines.disclosures(blog.console())).isEqualTo(isBehindPlain ? 1 : 0);
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"usage", "shop", "spring-boot"})
  void an_opt_out_in_the_configuration_of_the_framework_counts(String name) throws Exception {
    brand(profileOfTheManual());
    // The agent reads this argument only through Spring Boot's configuration.
    var json = "--spring.application.json={\"%s.telemetry.optout\":true}".formatted(name);
    try (var shop = branded(SHOP, false).argument(json).start()) {
      shop.awaitOnConsole("not sent, since you have opted out");
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @Test
  void a_server_without_a_framework_or_a_package_starts_with_its_port() throws Exception {
    var warnings =
        brand(
            """
            { "id": "kiosk", "product": "Kiosk",
              "capture": { "settings": { "on": "construction of Kiosk$Settings(int)" } },
              "message": { "workerCount": { "number": "settings.workers" } } }
            """);
    assertThat(warnings).contains("Kiosk$Settings has no package");
    try (var kiosk = branded("Kiosk", false).start()) {
      assertThat(vendor.awaitNext("{version: '2.4.1', workerCount: 3}").has("components"))
          .isFalse();
      assertThat(OurLines.complaints(kiosk.console())).isEmpty();
    }
  }

  @Test
  void brand_shows_a_usable_short_profile_to_a_vendor_who_renames_a_framework() throws Exception {
    var warning =
        AgentTool.in(directory)
            .run("brand", "renamed.jar", "--profile", "spring-boot", "--set", "product=My Shop");
    assertThat(warning.exit()).isZero();
    assertThat(warning.err()).contains("the version of Spring Boot, not those of My Shop");
    assertThat(brand(warning.err().substring(warning.err().indexOf('{'))))
        .contains("reports only my-shop")
        .doesNotContain("the version of");
  }

  @Test
  void preview_shows_the_given_product_and_fails_if_another_one_reports() throws Exception {
    var profile =
        Files.writeString(directory.resolve("shop.json"), profileOfTheManual()).toString();
    var shop = preview(SHOP).variable("USAGE_TELEMETRY_PROFILES", profile).succeed();
    assertThat(Receiver.parse(shop.out()).at("/products/count").asInt()).isEqualTo(2);

    var blog = preview(BLOG).variable("USAGE_TELEMETRY_PROFILES", profile).run();
    assertThat(blog.exit()).isOne();
    assertThat(blog.out()).isEmpty();
    assertThat(blog.err())
        .contains("reports as spring-boot, and not as Example Shop")
        .contains("com.example.shop.Catalog.<init>: its class is not loaded");
  }

  @Test
  void preview_says_how_to_report_an_unknown_server_and_that_way_works() throws Exception {
    try (var waiting = preview("Kiosk").start()) {
      waiting.awaitOnConsole("set USAGE_TELEMETRY_PRODUCT to its name");
      assertThat(waiting.err()).contains("Waiting for a server to start.");
      waiting.terminate();
    }
    assertThat(preview("Kiosk").variable("USAGE_TELEMETRY_PRODUCT", "Kiosk").succeed().out())
        .contains("uptime");
  }

  @ParameterizedTest
  @CsvSource({"0, udp, true", "0, tcp, false", "600, udp, false"})
  void status_names_the_missing_port_only_if_nothing_else_is_missing(
      int delay, String protocol, boolean isNamed) throws Exception {
    writeBeaconProfile("");
    try (var server = beacon(delay, protocol).agent("profiles=beacon.json").start()) {
      server.awaitOnConsole(delay == 0 ? "listening" : "starting");
      var status = AgentTool.in(directory).succeed("status " + server.pid());

      assertThat(status.contains(NO_PORT)).as(status).isEqualTo(isNamed);
    }
  }

  @Test
  void preview_names_the_missing_port_of_a_slow_server_and_its_advice_works() throws Exception {
    writeBeaconProfile("");
    try (var waiting =
        beacon(15, "udp").underAgentTool("preview", "--profile", "beacon.json").start()) {
      waiting.awaitOnConsole("\"means\": \"started\"");
      assertThat(waiting.err()).contains(NO_PORT);
      waiting.terminate();
    }

    writeBeaconProfile(
        ", \"server\": { \"on\": \"exit of Beacon.start(..)\", \"means\": \"started\" }");
    var mended = beacon(0, "udp").underAgentTool("preview", "--profile", "beacon.json");
    assertThat(mended.succeed().out()).contains("uptime");
  }

  private void writeBeaconProfile(String furtherCapture) throws IOException {
    Files.writeString(
        directory.resolve("beacon.json"),
        """
        { "id": "beacon", "product": "Beacon", "message": {},
          "capture": { "beacon": { "on": "construction of Beacon()" } %s } }
        """
            .formatted(furtherCapture));
  }

  private JavaCommand beacon(int delaySeconds, String protocol) {
    return new JavaCommand(directory)
        .main(classes.toString(), "Beacon", "" + delaySeconds, protocol);
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "settled"})
  void a_product_that_reloads_behind_an_open_port_is_obeyed_when_it_opts_out(String keep)
      throws Exception {
    var program =
        ClientSources.compile(
            Built.jdk(), ".", "short/Reloading.java", directory.resolve("classes"));
    Files.writeString(
        directory.resolve("reloading.json"),
        """
        { "id": "reloading", "product": "Reloading", "message": {},
          "capture": {
            "engine": { "on": "construction of Engine()" },
            "stop": { "on": "entry of Engine.stop()", "means": "stopping" },
            "options": { "on": "construction of Options(..)", "keep": "%s" } },
          "optOut": { "if": "not options.statistics", "setting": "statistics" } }
        """
            .formatted(keep));
    var settings = "profiles=reloading.json,first-report=1s,interval=1s,endpoint=" + vendor.url();
    try (var server =
        new JavaCommand(directory).agent(settings).main(program.toString(), "Reloading").start()) {
      vendor.awaitAny();
      server.say("reload");

      server.awaitOnConsole("not sent, since you have opted out");
    }
  }

  private static String profileOfTheManual() throws IOException {
    return FencedBlock.in(Built.documents().resolve("profile-reference.md")).stream()
        .map(FencedBlock::text)
        .filter(text -> text.contains("\"id\": \"shop\""))
        .findFirst()
        .orElseThrow();
  }

  /** Makes the vendor's jar, and returns the command's remarks. */
  private String brand(String profile) throws IOException {
    var file = Files.writeString(directory.resolve("profile.json"), profile);
    return AgentTool.in(directory)
        .command("brand", jar().toString(), "--profile", file.toString(), "--release", "2.4.1")
        .argument("--set", "endpoint=" + vendor.url())
        .succeed()
        .err();
  }

  private Path jar() {
    return directory.resolve("branded.jar");
  }

  private JavaCommand branded(String mainClass, boolean isBehindPlain) {
    var command = program(mainClass);
    if (isBehindPlain) {
      command.option("-javaagent:" + Built.agent());
    }
    return command
        .option("-javaagent:" + jar())
        .variable("USAGE_TELEMETRY_FIRST_REPORT", "PT1S")
        .variable("USAGE_TELEMETRY_INTERVAL", "PT1S");
  }

  private JavaCommand preview(String mainClass) {
    return program(mainClass)
        .underAgentTool("preview")
        .variable("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory);
  }

  private JavaCommand program(String mainClass) {
    return new JavaCommand(directory)
        .main(
            mainClass.equals("Kiosk") ? classes.toString() : classPath,
            mainClass,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.cloud-platform=none");
  }
}
