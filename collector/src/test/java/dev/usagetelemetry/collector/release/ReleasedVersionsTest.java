package dev.usagetelemetry.collector.release;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists of versions as people write and save them. */
class ReleasedVersionsTest {

  private static final Release CLEAN =
      new Release("4.4.0", LocalDate.of(2026, 12, 13), LocalDate.of(2027, 1, 31));

  @TempDir Path folder;

  private final List<String> warnings = new ArrayList<>();

  private ReleasedVersions read(String text, Charset charset) throws IOException {
    var file = Files.write(folder.resolve("versions.txt"), text.getBytes(charset));
    return ReleasedVersions.in(List.of(file), BUILT_IN, warnings::add);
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
  @ValueSource(strings = {"kafka", "kafak 4.4.0", "4.4.0", "kafka 4.4.y", "product version"})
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka 4.4.0 2026/12/13 2027/1/31",
        "kafka 4.4.0 2026.12.13 20270131",
        "kafka;4.4.0;13.12.2026;31.1.2027",
        "kafka,4.4.0,12/13/2026,31-01-2027",
        "kafka 4.4.0 13 Dec 2026 January 31st, 2027",
        "kafka,4.4.0,13-Dec-26,\"Jan 31, 2027\"",
        "kafka\t4.4.0\t2026-12-13T08:00:00Z\t2027-01-31 00:00",
        "kafka 4.4.0 (LTS) 2026-12-13 2027-01-31 fixes 4.3.0",
        "kafka,4.4.0,,2026-12-13,2027-01-31,\"replaces 4.3.0, moved from 2026-11-01\"",
        "product version released eol\nkafka 4.4.0 2026-12-13 2027-01-31",
        "Produkt;Version;Datum;Ende\nkafka;4.4.0;13.12.2026;31.01.2027",
        "Version,Java,End of support,Product,Release date,Patched\n4.4.0,17.0.2,2027-01-31,Apache Kafka,2026-12-13,2026-12-20",
        "| Product | Version | Released | EOL | Notes |\n|---|---|---|---|---|\n| Kafka | 4.4.0 | 2026-12-13 | 2027-01-31 | LTS |"
      })
  void aTableAsPeopleKeepItIsReadAsTheCleanOne(String text) throws IOException {
    assertThat(read(text, UTF_8).of("kafka")).containsExactly(CLEAN);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka,4.4.0,11.12.2026,11.12.2027",
        "kafka 4.4.0 1/2/2026",
        "kafka 4.4.0 11/12/26",
        "kafka 4.4.0 Dec 2026",
        "product,version,released\nkafka,4.4.0,11.12.26"
      })
  void anAmbiguousDateIsNoVersionAndGetsALine(String text) throws IOException {
    assertThat(read(text, UTF_8).of("kafka")).containsExactly(new Release("4.4.0", null, null));
    assertThat(warnings).singleElement().asString().contains("ambiguous date", "2026-12-31");
  }

  @Test
  void anEmptyCellKeepsThePlaceOfItsDate() throws IOException {
    assertThat(read("kafka,4.4.0,,2027-01-31", UTF_8).of("kafka"))
        .containsExactly(new Release("4.4.0", null, CLEAN.supportEnds()));
  }

  @Test
  void versionsThatAreNamedAfterTheCalendarStayVersions() throws IOException {
    assertThat(read("neo4j 2025.10.10 2025.11.10\nneo4j 5.26.0 2025.01.0", UTF_8).of("neo4j"))
        .map(Release::version)
        .containsExactly("2025.11.10", "2025.10.10", "2025.01.0", "5.26.0");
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
            read("\ufeff" + text, UTF_16LE))) {
      assertThat(released.contain("kafka", "4.4.0")).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "windows-1252 | kafka 4.4.0 13. M\u00e4rz 2026",
        "windows-1252 | {\"label\": \"M\u00e4rz\"}",
        "UTF-16LE | kafka 4.4.0",
        "UTF-16BE | kafka 4.4.0"
      })
  void anotherEncodingIsNamedWithItsLine(Charset charset, String text) {
    assertThatThrownBy(() -> read(text, charset))
        .hasMessageContaining("versions.txt, line 1,")
        .hasMessageEndingWith(" is not UTF-8 text: save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "04.11.2026, 22.05.2026, 2026-11-04",
    "4/11/2026, 22/5/2026, 2026-11-04",
    "04/11/2026 10:30, 05/22/2026 10:30, 2026-04-11",
    "04-11-2026, 22-05-2026, 2026-11-04",
    "04/11/2026, 22.05.2026,",
    "04/11/2026, 22/05/2026;05/22/2027,",
    "04.11.2026, 05.05.2026,",
    "04.11.2026, 2026-05-22 # 22.05.2026,"
  })
  void anotherDateOfTheSameFormTellsTheOrderOfDayAndMonth(
      String date, String later, LocalDate meant) throws IOException {
    var versions = read("kafka;4.4.0;%s\nkafka;4.3.1;%s".formatted(date, later), UTF_8);

    assertThat(versions.release("kafka", "4.4.0").orElseThrow().date()).isEqualTo(meant);
    assertThat(warnings).hasSize(meant == null ? 1 : 0);
  }
}
