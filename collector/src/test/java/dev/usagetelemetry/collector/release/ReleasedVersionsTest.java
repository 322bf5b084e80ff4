package dev.usagetelemetry.collector.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists of versions as people write and save them. */
class ReleasedVersionsTest {

  @TempDir Path folder;

  private ReleasedVersions read(String text, Charset charset) throws IOException {
    var file = Files.write(folder.resolve("versions.txt"), text.getBytes(charset));
    return ReleasedVersions.in(file, Products.with(List.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka 4.4.0",
        "Kafka 4.4.0",
        "kafka: 4.4.0",
        "kafka v4.4.0",
        "kafka,4.4.0",
        "kafka;4.4.0;",
        "\"Apache Kafka\"\t4.4.0",
        "kafka-4.4.0",
        "kafka/4.4.0",
        "kafka = 4.4.0 # the newest",
        "- kafka 4.4.0",
        "kafka 4.3.1, 4.4.0 // both"
      })
  void clearLinesAreRead(String line) throws IOException {
    var released = read("# released\n\n" + line + "\r\n", UTF_8);
    assertThat(released.contain("kafka", "4.4.0")).isTrue();
    assertThat(released.contain("kafka", "4.5.0")).isFalse();
    assertThat(released.contain("tomcat", "4.4.0")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "kafak 4.4.0", "4.4.0", "kafka 4.4.x", "product version"})
  void anyOtherLineIsNone(String line) throws IOException {
    assertThat(read(line, UTF_8).contain("kafka", "4.4.0")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.0.redhat-00014", "5.0-BETA-1", "oss-v23.6.0", "7.9.0-ccs"})
  void aVersionMayHaveHyphens(String version) throws IOException {
    assertThat(read("kafka " + version, UTF_8).contain("kafka", version)).isTrue();
  }

  @Test
  void aVersionMayHaveItsDates() throws IOException {
    var released =
        read("kafka 4.3.1 2026-07-01\nkafka v4.4.0, 2026-10-01, 2027-10-01\nkafka 4.10.0", UTF_8);
    assertThat(released.of("kafka"))
        .containsExactly(
            new Release("4.10.0", null, null),
            new Release("4.4.0", LocalDate.of(2026, 10, 1), LocalDate.of(2027, 10, 1)),
            new Release("4.3.1", LocalDate.of(2026, 7, 1), null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka 2026-10-01",
        "kafka 2026-10-01 4.4.0",
        "kafka 4.4.0 2026-13-01",
        "kafka 4.4.0 2026-10-01 2027-10-01 2028-10-01"
      })
  void datesAnywhereElseAreNotRead(String line) throws IOException {
    assertThat(read(line, UTF_8).of("kafka")).isEmpty();
  }

  @Test
  void productsWithLongerNamesAreNotMistaken() throws IOException {
    var released = read("Kafka Connect 4.4.0", UTF_8);
    assertThat(released.contain("kafka-connect", "4.4.0")).isTrue();
    assertThat(released.contain("kafka", "4.4.0")).isFalse();
  }

  @Test
  void theWayItWasSavedDoesNotCount() throws IOException {
    var text = "kafka 4.4.0\n# f\u00fcr die Seite\n";
    for (var released :
        List.of(
            read("\ufeff" + text, UTF_8),
            read(text, ISO_8859_1),
            read(text, UTF_16),
            read("\ufeff" + text, UTF_16LE),
            read(text, UTF_16LE))) {
      assertThat(released.contain("kafka", "4.4.0")).isTrue();
    }
  }
}
