package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the disclosure for Apache Kafka in every mode, and that the operator's guide quotes it word
 * for word.
 */
class DisclosedWordsTest {

  private final Jvm jvm = new Jvm();

  @BeforeEach
  void configure_a_vendor() {
    set("company=Example Ltd");
    set("endpoint=https://telemetry.example.com/");
    set("more-information=https://example.com/telemetry");
  }

  @Test
  void by_default() throws Exception {
    assertDisclosed(
        """

        Telemetry
        ---------
        Example Ltd collects usage data about Apache Kafka to improve your experience. The data holds no names and no addresses, and its ids change at least every 90 days.
        To opt out, set the environment variable KAFKA_TELEMETRY_OPTOUT to true.
        For more information, see https://example.com/telemetry\
        """);
  }

  @Test
  void a_header_field_is_named_without_its_value_and_nothing_is_then_anonymous() throws Exception {
    set("privacy=strict");
    jvm.brand.put("headers", "X-Customer=bank-4711");

    assertThat(jvm.disclosure("kafka"))
        .contains("It is sent with the header field X-Customer, which may identify you.")
        .doesNotContain("anonymous", "bank-4711");
  }

  @Test
  void a_products_own_switch_is_named_with_the_value_that_turns_it_off() throws Exception {
    assertThat(jvm.disclosure("hazelcast"))
        .contains("You can also turn telemetry off with hazelcast.phone.home.enabled=false or");
    assertThat(jvm.disclosure("spring-boot")).contains("off with usage.telemetry.optout=true in");
  }

  @Test
  void without_a_page_it_names_the_command_that_shows_what_is_collected() throws Exception {
    jvm.brand.remove("more-information");
    assertDisclosed(
        "For more information, see what is collected: java -jar usage-telemetry-agent.jar dictionary kafka");
    jvm.arguments = "profiles=mine.json";
    assertThat(jvm.disclosure("kafka"))
        .endsWith("usage-telemetry-agent.jar preview PID")
        .doesNotContain("http");
  }

  @Test
  void without_an_endpoint_and_a_company_nobody_is_said_to_collect() throws Exception {
    jvm.brand.remove("endpoint");
    assertThat(jvm.disclosure("kafka")).contains("Example Ltd collects usage data about");
    jvm.brand.remove("company");
    assertDisclosed("The telemetry agent writes usage data about Apache Kafka to this log.");
    assertDisclosed("Nothing is sent, since no endpoint is set.");
    for (var arguments : List.of("optout=true", "consent=opt-in", "third-party=true")) {
      jvm.arguments = arguments;
      assertThat(jvm.disclosure("jetty"))
          .contains("writes usage data about Eclipse Jetty, a part of this server, to this log.")
          .doesNotContain("distributor", "collects", "like to collect");
    }
  }

  @Test
  void a_framework_is_a_part_of_the_server_unless_somebody_names_the_product() throws Exception {
    var words = "collects usage data about Eclipse Jetty, a part of this server, to improve";
    assertThat(jvm.disclosure("jetty")).contains(words);
    set("product=Fuseki");
    assertThat(jvm.disclosure("jetty")).contains("usage data about Fuseki to improve");
  }

  @Test
  void the_words_about_ids_follow_the_profile() throws Exception {
    assertThat(jvm.disclosure("tomcat"))
        .contains("The data holds no names, no addresses and no ids.");
    assertThat(jvm.disclosure("zookeeper")).contains("its ids change at each start.");
  }

  /** The disclosure comes once, so it has to be true of a component that starts after it. */
  @Test
  void a_server_without_ids_discloses_those_of_a_component_that_may_start(@TempDir Path folder)
      throws Exception {
    var component =
        Files.writeString(
            folder.resolve("grid.json"),
            """
            {
              "id": "grid", "product": "Grid", "rank": "component",
              "capture": { "node": { "on": "exit of a.Grid.join()", "means": "started" } },
              "message": { "grid": { "nodeId": { "id": "node.name" } } }
            }
            """);

    assertThat(
            Jvm.disclosure(
                jvm.agentWith(component), new Consent.NoEndpoint(null, null, null), "tomcat"))
        .contains("its ids change at each start.");
  }

  /** Names in capital letters are variables; the others are in the vendor's jar. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KAFKA_TELEMETRY_OPTOUT=true | You have opted out by setting the environment variable KAFKA_TELEMETRY_OPTOUT: nothing is sent.
          endpoint=                   | Nothing is sent, since no endpoint is set.
          privacy=strict              | Example Ltd collects anonymous usage data about Apache Kafka to improve your experience.
          ids=process                 | The data holds no names and no addresses, and its ids change at each start.
          ids=none                    | The data holds no names, no addresses and no ids.
          third-party=true            | Example Ltd (not the maker of Apache Kafka) collects usage data about Apache Kafka
          until=2999-06-30            | This ends on 2999-06-30.
          until=2020-06-30            | Nothing is sent, since this collection ended on 2020-06-30.
          """)
  void with_one_setting(String setting, String words) throws Exception {
    set(setting);
    assertDisclosed(words);
  }

  @Test
  void with_opt_in_required() throws Exception {
    jvm.brand.put("consent", "opt-in");
    assertDisclosed(
        """

        Telemetry
        ---------
        Example Ltd would like to collect usage data about Apache Kafka to improve your experience. The data holds no names and no addresses, and its ids change at least every 90 days.
        Nothing is sent unless you opt in: set the environment variable KAFKA_TELEMETRY_OPTIN to true, or to FIELDS to share today's fields and no later ones.
        For more information, see https://example.com/telemetry\
        """
            .replace("FIELDS", jvm.fields("kafka").name()));
  }

  /** An operator who has answered with a variable should not see a whole block at each start. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KAFKA_TELEMETRY_OPTIN=true  | you share it with Example Ltd by setting the environment variable KAFKA_TELEMETRY_OPTIN
          KAFKA_TELEMETRY_OPTIN=false | nothing is sent, since you have declined by setting the environment variable KAFKA_TELEMETRY_OPTIN
          KAFKA_TELEMETRY_OPTOUT=true | nothing is sent, since you have opted out by setting the environment variable KAFKA_TELEMETRY_OPTOUT
          """)
  void after_an_answer(String answer, String words) throws Exception {
    jvm.brand.put("consent", "opt-in");
    set(answer);
    var line =
        "Usage telemetry about Apache Kafka: " + words + "; see https://example.com/telemetry";
    assertThat(jvm.disclosure("kafka")).isEqualTo(line);
    assertDisclosed(line);
  }

  @Test
  void with_notices() throws Exception {
    set("notices=true");

    assertDisclosed(
        "The answer can tell you of advisories, newer releases and the end of support, unless you"
            + " set USAGE_TELEMETRY_NOTICES=false.");
  }

  @Test
  void with_an_unclear_answer() throws Exception {
    jvm.brand.put("consent", "opt-in");
    jvm.variable("KAFKA_TELEMETRY_OPTIN", "maybe");
    assertDisclosed(
        "Nothing is sent, since the environment variable KAFKA_TELEMETRY_OPTIN is no clear yes to"
            + " what would be sent now.");
  }

  @Test
  void under_a_policy(@TempDir Path folder) throws Exception {
    var policy = Files.writeString(folder.resolve("policy"), "mode=log-only");
    jvm.variable("USAGE_TELEMETRY_POLICY", policy.toString());
    assertDisclosed("Nothing is sent, by the policy of your organization.");
    Files.writeString(policy, "mode=redirect\nendpoint=https://own.example/");
    assertDisclosed(
        "Your organization collects usage data about Apache Kafka to improve your experience.");
    assertDisclosed("It is sent to your organization's own collector only. To opt out, set");
    jvm.brand.put("until", "2020-06-30");
    assertDisclosed("Nothing is sent, since this collection ended on 2020-06-30.");
  }

  private void set(String setting) {
    var parts = setting.split("=", 2);
    if (parts[0].contains("_")) {
      jvm.variable(parts[0], parts[1]);
    } else {
      jvm.brand.put(parts[0], parts[1]);
    }
  }

  /** Checks that the disclosure has these words, and that the manual quotes them. */
  private void assertDisclosed(String words) throws Exception {
    assertThat(jvm.disclosure("kafka")).contains(words);
    assertThat(
            Files.readString(Path.of("../../docs/consent.md"))
                + Files.readString(Path.of("../../docs/log.md")))
        .contains(words.replace(jvm.fields("kafka").name(), "3f1c09d27ab64e58").strip());
  }
}
