package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.consent.ProductVariables;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.BuiltInProfiles;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the opt-out variable in the disclosure, whatever the product is called. */
class OptOutVariableTest {

  /**
   * Prefixes of variables that an image turns into settings of its server. The server does not
   * start with a setting that it does not know (neo4j/apoc#233).
   */
  private static final List<String> READ_AS_SETTINGS = List.of("NEO4J_");

  @Test
  void is_never_read_as_a_setting_by_a_products_image() throws Exception {
    for (var id : BuiltInProfiles.ids()) {
      assertThat(disclosed(BuiltInProfiles.read(id), ""))
          .as(id)
          .matches("[A-Z_][A-Z0-9_]*")
          .doesNotMatch("(" + String.join("|", READ_AS_SETTINGS) + ").*");
    }
  }

  @Test
  void renaming_neo4j_keeps_its_variable_but_renaming_kafka_does_not() throws Exception {
    assertThat(disclosed(BuiltInProfiles.read("neo4j"), "product=Neo4j of ours"))
        .isEqualTo("TELEMETRY_OPTOUT_NEO4J");
    assertThat(disclosed(BuiltInProfiles.read("kafka"), "product=My Broker"))
        .isEqualTo("MY_BROKER_TELEMETRY_OPTOUT");
  }

  @Test
  void also_accepts_the_variables_of_the_id_and_of_the_usual_name() throws Exception {
    for (var id : BuiltInProfiles.ids()) {
      var profile = BuiltInProfiles.read(id);
      var named = new ArrayList<String>();
      ProductVariables.addNamed(id, named);
      ProductVariables.addNamed(profile.header().product(), named);
      assertThat(ProductVariables.of(profile.header()))
          .contains(disclosed(profile, ""))
          .containsAll(named);
    }
  }

  @Test
  void lists_the_disclosed_variable_first_and_then_the_others() throws Exception {
    var jvm = new Jvm();
    jvm.arguments = "product=Neo4j of ours";
    var agent = jvm.agent();
    assertThat(agent.consent().optOutVariables(agent.profiles().header("neo4j")))
        .startsWith("TELEMETRY_OPTOUT_NEO4J")
        .contains("NEO4J_OF_OURS_TELEMETRY_OPTOUT", "NEO4J_TELEMETRY_OPTOUT");
  }

  @Test
  void that_of_every_known_product_counts_where_only_a_framework_or_container_reports()
      throws Exception {
    for (var id : BuiltInProfiles.ids()) {
      var header = BuiltInProfiles.read(id).header();
      var jvm = new Jvm();
      jvm.variable(disclosed(BuiltInProfiles.read(id), ""), "true");
      for (var reporting : List.of("jetty", "spring-boot", "cassandra")) {
        var agent = jvm.agent();
        var counts =
            reporting.equals("cassandra")
                ? id.equals(reporting)
                : header.rank() != Profile.Rank.COMPONENT;
        assertThat(agent.consentFor(agent.profiles().header(reporting)) instanceof Consent.OptedOut)
            .as("%s in %s", id, reporting)
            .isEqualTo(counts);
      }
    }
  }

  @Test
  void that_of_kafka_covers_kafka_connect() throws Exception {
    var jvm = new Jvm();
    jvm.process.properties.put(
        "sun.java.command", "org.apache.kafka.connect.cli.ConnectDistributed a.properties");
    jvm.variable("KAFKA_TELEMETRY_OPTOUT", "true");
    var agent = jvm.agent();
    agent.servers().put("kafka-connect", new Server("kafka-connect"));
    assertThat(agent.consentFor(agent.profiles().header("kafka-connect")))
        .isInstanceOf(Consent.OptedOut.class);
  }

  private static String disclosed(Profile profile, String settings) throws Exception {
    return Identity.of(
            profile.header(), Settings.read(settings, ProcessValues.ofThisProcess(), Map.of()))
        .optOutVariable();
  }
}
