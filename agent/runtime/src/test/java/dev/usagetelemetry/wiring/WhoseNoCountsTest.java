package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.logging.Reach;
import dev.usagetelemetry.logging.TelemetryLog;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.settings.Brand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A grid with a switch of its own, in a JVM in which it or another product reports. */
class WhoseNoCountsTest {

  private static final String GRID =
      """
      {
        "id": "grid", "product": "Grid", "rank": "%s", "ownProperties": ["grid.home"],
        "optOut": { "if": "%s", "setting": "grid.quiet", "wholeJvm": %s },
        "capture": {
          "options": { "on": "construction of grid.Options()" },
          "server": { "on": "exit of shared.Launcher.start()", "after": "options", "means": "started" }
        },
        "message": {}
      }
      """;

  private static final String MAKER =
      """
      {
        "id": "maker", "product": "Maker",
        "capture": { "server": { "on": "exit of maker.Main.start()", "means": "started" } },
        "message": {}
      }
      """;

  private static final class Options {
    @SuppressWarnings("UnusedVariable") // The profile reads it.
    volatile boolean quiet;
  }

  private final Jvm jvm = new Jvm();
  private final Options options = new Options();
  private final Server grid = new Server("grid");
  private String condition = "options.quiet";
  private AgentContext agent;
  private List<Hook> hooks;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    // rank of the grid, wholeJvm, who reports, whose jar it is, whether the message is stopped
    "framework, false, grid,        , true",
    "framework, false, tomcat,      , true",
    "container, false, spring-boot, , true",
    "product,   false, h2,          , true",
    "framework, false, wildfly,     , true",
    "framework, false, maker,       , false",
    "framework, true,  maker,       , true",
    "component, false, tomcat,      , false",
    "component, true,  tomcat,      , true",
    "framework, false, tomcat,      tomcat, false",
    "framework, false, tomcat,      'tomcat,grid', true"
  })
  void a_switch_stops_the_message_unless_a_maker_has_embedded_its_product(
      String rank, boolean wholeJvm, String sender, String brandedFor, boolean stops)
      throws Exception {
    if (brandedFor != null) {
      jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, brandedFor);
    }
    load(rank, wholeJvm);
    captureOptions();
    grid.started();
    assertThat(agent.consentFor(header(sender))).isInstanceOf(Consent.Granted.class);
    assertThat(agent.consent().excludes(header("grid"), header(sender))).isFalse();

    options.quiet = true;

    assertThat(agent.consentFor(header(sender)).describe())
        .isEqualTo(stops ? "opted out by grid.quiet" : "nobody has opted out");
    assertThat(agent.consent().excludes(header("grid"), header(sender))).isTrue();
    options.quiet = false;
    assertThat(agent.consentFor(header(sender)) instanceof Consent.OptedOut).isEqualTo(stops);
    assertThat(agent.consent().excludes(header("grid"), header(sender))).isTrue();
  }

  @Test
  void the_switch_of_a_product_that_was_not_seen_to_start_counts() throws Exception {
    load("framework", false);
    captureOptions();
    options.quiet = true;
    agent.consentFor(header("tomcat"));

    assertThat(agent.lastingConsentFor(header("tomcat")).describe())
        .isEqualTo("opted out by grid.quiet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"options.quiet", "options exists and options.quiet"})
  void a_product_that_cannot_answer_yet_holds_messages_back_until_it_can(String written)
      throws Exception {
    condition = written;
    load("framework", false);
    grid.recordPlaced(hooks.get(0));

    assertThat(agent.consentFor(header("tomcat")).because())
        .isEqualTo(
            "since the agent cannot read grid.quiet (has no value), which counts as opted out");
    assertThat(agent.lastingConsentFor(header("tomcat")))
        .as("the disclosure must not promise that nothing is sent")
        .isInstanceOf(Consent.Granted.class);
    captureOptions();
    assertThat(agent.consentFor(header("tomcat"))).isInstanceOf(Consent.Granted.class);
  }

  @Test
  void a_running_product_that_cannot_answer_holds_back_one_message() throws Exception {
    load("framework", false);
    grid.started();
    var unanswered = agent.consentFor(header("tomcat"));
    assertThat(unanswered).isInstanceOf(Consent.OptedOut.class);
    assertThat(unanswered.heldBack()).isPresent();
    assertThat(agent.lastingConsentFor(header("tomcat"))).isInstanceOf(Consent.Granted.class);

    captureOptions();

    assertThat(agent.consentFor(header("tomcat"))).isInstanceOf(Consent.Granted.class);
  }

  @Test
  void an_embedded_product_that_cannot_answer_stays_out_of_one_message() throws Exception {
    load("framework", false);
    grid.started();
    assertThat(agent.consent().excludes(header("grid"), header("maker"))).isTrue();

    captureOptions();

    assertThat(agent.consent().excludes(header("grid"), header("maker"))).isFalse();
  }

  @Test
  void the_doubt_about_a_product_that_has_stopped_without_ever_answering_stays() throws Exception {
    load("framework", false);
    grid.started();
    agent.consentFor(header("tomcat"));

    grid.stopping();

    assertThat(agent.consentFor(header("tomcat")).because()).contains("cannot read grid.quiet");
  }

  @Test
  void the_mbean_shows_the_last_decision_and_asks_nobody() throws Exception {
    load("framework", false);
    captureOptions();
    grid.started();
    var sender = new ServerReporter(agent, grid, header("grid"));
    var identity = Identity.of(header("grid"), agent.settings());
    var log = new TelemetryLog(text -> Reach.LOG, text -> Reach.NOBODY, ConsoleMode.AUTO, false);
    var bean = new TelemetryStatus(grid, identity, sender, log);
    assertThat(bean.getConsent()).isEqualTo("not decided yet");
    sender.consent();

    options.quiet = true;

    assertThat(bean.getConsent()).isEqualTo("nobody has opted out");
    assertThat(bean.getEndpoint()).isEqualTo("https://telemetry.example.org/");
    sender.consent();
    assertThat(bean.getConsent()).isEqualTo("opted out by grid.quiet");
    assertThat(bean.getEndpoint()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "TOMCAT_TELEMETRY_ENABLED, false, true",
    "APACHE_TOMCAT_TELEMETRY_DISABLED, 1, true",
    "GRID_TELEMETRY_ENABLED, false, true",
    "KAFKA_TELEMETRY_OPTOUT, true, true",
    "KAFKA_TELEMETRY_ENABLED, false, false"
  })
  void a_guessed_name_counts_only_for_a_product_that_is_here(
      String name, String value, boolean stops) throws Exception {
    jvm.variable(name, value);
    load("framework", false);

    assertThat(agent.consentFor(header("tomcat")).describe())
        .isEqualTo(
            stops ? "opted out by the environment variable " + name : "nobody has opted out");
  }

  @Test
  void a_product_that_has_stopped_still_says_no() throws Exception {
    load("framework", false);
    captureOptions();
    options.quiet = true;
    grid.started();
    grid.stopping();

    assertThat(agent.consentFor(header("tomcat")).describe()).isEqualTo("opted out by grid.quiet");
  }

  @Test
  void a_version_that_no_hook_fits_is_a_no() throws Exception {
    load("framework", false);
    grid.recordUnavailable(hooks.get(0));

    assertThat(agent.consentFor(header("tomcat")).because()).contains("cannot read grid.quiet");
  }

  @Test
  void a_process_of_the_product_without_any_known_class_is_a_no() throws Exception {
    jvm.process.properties.put("grid.home", "/opt/grid");
    load("product", false);
    agent.servers().remove("grid");
    agent.servers().put("h2", new Server("h2"));

    assertThat(agent.consentFor(header("h2")).because())
        .contains("grid.quiet (its profile knows no class of this version)");
  }

  @Test
  void a_class_that_other_products_share_and_a_stopped_product_without_an_answer_say_nothing()
      throws Exception {
    load("framework", false);
    grid.recordPlaced(hooks.get(1));
    assertThat(agent.consentFor(header("tomcat"))).isInstanceOf(Consent.Granted.class);

    grid.recordPlaced(hooks.get(0));
    grid.started();
    grid.stopping();

    assertThat(agent.consentFor(header("tomcat"))).isInstanceOf(Consent.Granted.class);
  }

  @ParameterizedTest
  @CsvSource({"spring-boot", "quarkus", "micronaut"})
  void a_configuration_that_cannot_be_read_is_a_no_even_in_another_product(String id)
      throws Exception {
    load("framework", false);
    var framework = new Server(id);
    agent.servers().put(id, framework);
    var hook = agent.profiles().get(id).hooks().get(0);
    var cannotRead = "cannot read the configuration of " + header(id).product();

    framework.recordPlaced(hook);
    assertThat(agent.consentFor(header("wildfly")).because())
        .contains(cannotRead + " (it was not seen)");

    framework.acceptSignal(hook);
    assertThat(agent.consentFor(header("wildfly")))
        .as("its applications are gone")
        .isInstanceOf(Consent.Granted.class);

    framework.captured().keep(hook, getClass(), options);
    assertThat(agent.consentFor(header("wildfly")).because())
        .contains(cannotRead, "not a configuration");

    framework.recordUnavailable(hook);
    assertThat(agent.consentFor(header("wildfly")).because())
        .contains(cannotRead + " (its profile does not know this version)");
  }

  private void load(String rank, boolean wholeJvm) throws Exception {
    Files.writeString(directory.resolve("grid.json"), GRID.formatted(rank, condition, wholeJvm));
    jvm.arguments = "endpoint=https://telemetry.example.org/";
    Files.writeString(directory.resolve("maker.json"), MAKER);
    agent = jvm.agentWith(directory);
    hooks = agent.profiles().get("grid").hooks();
    agent.servers().put("grid", grid);
  }

  private void captureOptions() {
    grid.recordPlaced(hooks.get(0));
    grid.captured().keep(hooks.get(0), Options.class, options);
  }

  private ProfileHeader header(String id) throws IOException {
    return agent.profiles().header(id);
  }
}
