package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Profile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A package counts if the server runs its code, and if it has the server's version numbers. */
class BuiltInPackagesTest {

  @ParameterizedTest
  @MethodSource("dev.usagetelemetry.profile.BuiltInProfiles#ids")
  void each_profile_of_a_known_product_names_packages(String id) throws Exception {
    var profile = ProfileReader.read(BuiltInProfiles.text(id));

    assertThat(profile.packages().isEmpty()).isEqualTo(profile.rank() == Profile.Rank.UNKNOWN);
  }

  /** GitHub's database has filed an advisory under each of these. */
  @ParameterizedTest
  @CsvSource({
    "kafka, org.apache.kafka/kafka-clients, true",
    "kafka, org.apache.kafka/connect, false",
    "elasticsearch, org.elasticsearch.client/elasticsearch-rest-client, true",
    "elasticsearch, org.elasticsearch/elasticsearch-hadoop, false",
    "hadoop, org.apache.hadoop/hadoop-client, true",
    "hadoop, org.apache.hadoop/hadoop-ozone-ozone-manager, false",
    "hive, org.apache.hive/hive-jdbc, true",
    "pulsar, org.apache.pulsar/pulsar-client, true",
    "quarkus, io.quarkus/quarkus-smallrye-graphql-client, true",
    "quarkus, io.quarkus.http/quarkus-http-core, false",
    "spring-boot, org.springframework.boot/spring-boot-cassandra, true",
    "wildfly, org.wildfly/wildfly-domain-http, false"
  })
  void a_package_beside_the_servers_own_counts_only_by_that_rule(
      String id, String name, boolean counts) throws Exception {
    var named = ProfileReader.read(BuiltInProfiles.text(id)).packages();

    assertThat(
            named.stream().anyMatch(url -> ("pkg:maven/" + name).matches(url.replace("*", ".*"))))
        .isEqualTo(counts);
  }
}
