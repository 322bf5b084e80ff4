package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.BuiltInProducts;
import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttributionTest {

  private static Products products;

  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  @BeforeAll
  static void readProducts() throws IOException {
    products = BuiltInProducts.with(List.of(JobMq.SCHEMA));
  }

  @ParameterizedTest
  @CsvSource({
    "org.apache.kafka:kafka_2.13, kafka",
    "org.apache.kafka:kafka-clients, kafka kafka-connect",
    "com.typesafe.akka:akka-stream-kafka, ''",
    "org.apache.activemq:artemis-server, artemis",
    "org.apache.activemq:activemq-client, activemq",
    "org.keycloak:keycloak-quarkus-server, keycloak",
    "io.netty:netty-codec-http2, netty",
    "io.netty:netty, ''",
    "io.netty:netty-tcnative, ''",
    "com.hazelcast.jet:hazelcast-jet, ''",
    "org.wildfly.core:wildfly-server, ''",
    "org.apache.tomcat.embed:tomcat-embed-core, tomcat",
    "org.apache.tomcat.embedded:tomcat, ''",
    "com.zaxxer:HikariCP, hikaricp",
    "org.infinispan:infinispan-core, infinispan infinispan-embedded"
  })
  void a_record_of_an_export_counts_only_for_those_that_name_its_package(String name, String owners)
      throws IOException {
    var advisories = Osv.export(records(name), products, warnings::add);

    assertThat(
            products.profiles().keySet().stream()
                .filter(id -> advisories.of(id).isPresent())
                .collect(joining(" ")))
        .isEqualTo(owners);
  }

  @Test
  void every_built_in_profile_of_a_known_server_names_its_packages() {
    assertThat(products.profiles().entrySet())
        .filteredOn(each -> each.getValue().packages().isEmpty())
        .extracting(Map.Entry::getKey)
        .containsExactlyInAnyOrderElementsOf(Inventory.UNRECOGNIZED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"ecosystem\": \"Bitnami\", \"name\": \"tomcat\"",
        "\"purl\": \"pkg:maven/org.apache.tomcat/tomcat@9.0.1?type=zip\"",
        "\"ecosystem\": \"Maven:https://example.com/\", \"name\": \"org.apache.tomcat:tomcat\""
      })
  void a_record_may_name_its_package_in_other_ways(String keys) throws IOException {
    var record =
        Osv.with("A", "", "{\"package\": {%s}, \"versions\": [\"9.0.1\"]}".formatted(keys));
    var file = Files.writeString(folder.resolve("osv.json"), record);

    assertThat(Osv.export(file, products, warnings::add).of("tomcat").orElseThrow()).hasSize(1);
  }

  @Test
  void a_product_that_names_its_packages_gets_no_others_even_if_they_are_given_for_it()
      throws IOException {
    var advisories =
        Osv.read("spring-boot", records("org.apache.tomcat:tomcat"), products, warnings::add);

    assertThat(advisories.of("spring-boot")).contains(List.of());
    assertThat(advisories.unclear("spring-boot")).containsExactly(VersionRange.ALL);
    assertThat(warnings).singleElement().asString().contains("are not spring-boot");
  }

  @Test
  void a_schema_without_packages_takes_its_one_package_in_silence() throws IOException {
    assertThat(ids("job-mq", "com.acme:jobmq-server", "")).hasSize(2);
    assertThat(warnings).isEmpty();
  }

  @Test
  void among_several_it_says_in_one_line_what_it_took_and_how_to_name_it() throws IOException {
    assertThat(
            ids(
                "job-mq",
                "com.acme:job-mq-server",
                "com.acme:store",
                "org.apache.camel:camel-job-mq"))
        .containsExactly("of com.acme:job-mq-server", "of com.acme:store");
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(
            "pkg:maven/com.acme/job-mq-server, pkg:maven/com.acme/store",
            "\"packages\" in its profile");
  }

  @Test
  void it_takes_a_few_of_any_name_but_not_a_database() throws IOException {
    assertThat(ids("job-mq", "com.acme:broker", "com.acme.store:disk")).hasSize(2);
    assertThat(
            ids(
                "job-mq",
                IntStream.range(0, 11).mapToObj(at -> "org" + at + ":core").toArray(String[]::new)))
        .isEmpty();
    assertThat(warnings).hasSize(2).allMatch(line -> line.contains("names no package"));
  }

  @Test
  void an_export_says_which_records_and_which_products_it_cannot_match() throws IOException {
    assertThat(Osv.export(records("com.acme:job-mq", ""), products, warnings::add).of("job-mq"))
        .isEmpty();
    assertThat(warnings)
        .satisfiesExactly(
            line -> assertThat(line).contains("count only with --advisories PRODUCT=PATH"),
            line -> assertThat(line).contains("their schemas name no package: job-mq"));
  }

  private List<String> ids(String product, String... packages) throws IOException {
    return Osv.read(product, records(packages), products, warnings::add)
        .of(product)
        .orElseThrow()
        .stream()
        .map(Advisory::id)
        .toList();
  }

  private Path records(String... packages) throws IOException {
    return Files.write(
        folder.resolve("osv.json"),
        Stream.of(packages)
            .map(name -> Osv.about("of " + name, "", name, "introduced=0"))
            .toList());
  }
}
