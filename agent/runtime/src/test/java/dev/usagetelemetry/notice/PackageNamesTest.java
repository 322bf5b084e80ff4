package dev.usagetelemetry.notice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageNamesTest {

  private static final List<String> OF_THE_PROFILE =
      List.of(
          "pkg:maven/org.apache.kafka/kafka-clients",
          "pkg:maven/org.apache.kafka/kafka_*",
          "pkg:maven/io.netty/netty-codec*",
          "pkg:bitnami/kafka");

  @ParameterizedTest
  @CsvSource({
    "pkg:maven/org.apache.kafka/kafka-clients, org.apache.kafka:kafka-clients",
    "pkg:maven/org.apache.kafka/kafka_2.13, org.apache.kafka:kafka_2.13",
    "pkg:maven/io.netty/netty-codec, io.netty:netty-codec",
    "pkg:maven/io.netty/netty-codec-http2, io.netty:netty-codec-http2",
    "pkg:bitnami/kafka, bitnami/kafka"
  })
  void it_names_a_package_of_the_profile(String url, String name) {
    assertThat(names(url)).contains(name);
  }

  @ParameterizedTest
  @CsvSource({
    "-call-us-right-now",
    "-example.com",
    "-${env:HOME}",
    "-a/b",
    "' see this'",
    "-averyveryverylongword"
  })
  void a_name_that_could_carry_a_sentence_is_shown_as_the_profile_has_it(String rest) {
    assertThat(names("pkg:maven/io.netty/netty-codec" + rest)).contains("io.netty:netty-codec*");
  }

  @Test
  void it_names_no_other_package() {
    assertThat(
            names(
                "pkg:maven/com.example/kafka-clients",
                "pkg:maven/org.apache.kafka/kafka-clients2",
                ""))
        .isEmpty();
  }

  @Test
  void it_names_at_most_three() {
    var codec = "pkg:maven/io.netty/netty-codec-";

    assertThat(names(codec + "dns", codec + "dns", codec + "http", codec + "mqtt", codec + "xml"))
        .contains(
            "io.netty:netty-codec-dns, io.netty:netty-codec-http, io.netty:netty-codec-mqtt and others");
  }

  private static Optional<String> names(String... urls) {
    return PackageNames.of(
        new Advisory("", Severity.LOW, List.of(), List.of(urls)), OF_THE_PROFILE);
  }
}
