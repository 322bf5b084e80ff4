package dev.usagetelemetry.collector.knowledge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.AffectedStatus;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.release.AsOf;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeOfKnowledgeTest {

  private static final Instant NOW = Instant.parse("2026-11-27T10:00:00Z");
  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);

  @TempDir Path folder;

  private final List<String> warnings = new ArrayList<>();
  private Products products;

  @BeforeEach
  void readSchema() throws IOException {
    products = KnownComponents.with(List.of(Path.of("src/test/resources/shop.json")));
  }

  @Test
  void an_export_is_as_old_as_its_newest_record_however_new_its_file_is() throws IOException {
    var file =
        write(
            "all.json",
            netty("2024-12-01") + netty("2025-02-03") + netty("2099-01-01"),
            "2026-11-27");

    var catalog = catalog(new Advisories.Source(null, file));
    catalog.reportStale(TODAY, warnings::add);

    assertThat(catalog.advisories().asOf())
        .contains(new AsOf(file, LocalDate.of(2025, 2, 3), true));
    assertThat(warnings).containsExactly(file + " is as of 2025-02-03: download it again");
  }

  @Test
  void a_download_is_stale_after_a_week() {
    assertThat(new AsOf(folder, TODAY.minusDays(7), true).isStale(TODAY)).isFalse();
    assertThat(new AsOf(folder, TODAY.minusDays(8), true).isStale(TODAY)).isTrue();
  }

  @Test
  void a_new_record_of_ones_own_does_not_hide_an_old_export() throws IOException {
    var export = write("all.json", netty("2025-02-03"), "2025-02-04");
    var own = write("own.json", dated("2026-11-26", "com.example:shop"), "2026-11-26");

    var both = catalog(new Advisories.Source(null, own), new Advisories.Source(null, export));

    assertThat(both.advisories().asOf().orElseThrow().source()).isEqualTo(export);
  }

  @Test
  void a_folder_is_as_old_as_the_oldest_download_in_it() throws IOException {
    Files.createDirectory(folder.resolve("osv"));
    var own = write("osv/own.json", dated("2026-11-26", "com.example:shop"), "2026-11-26");
    var source = new Advisories.Source(null, own.getParent());
    try (var zip = new ZipOutputStream(Files.newOutputStream(own.resolveSibling("all.zip")))) {
      zip.putNextEntry(new ZipEntry("netty.json"));
      zip.write(netty("2025-02-03").getBytes(StandardCharsets.UTF_8));
    }
    assertThat(catalog(source).advisories().asOf().map(AsOf::day))
        .contains(LocalDate.of(2025, 2, 3));

    write("osv/api.json", "{\"vulns\": [%s]}".formatted(netty("2024-01-01")), "2024-06-01");

    assertThat(catalog(source).advisories().asOf().map(AsOf::day))
        .contains(LocalDate.of(2024, 6, 1));
  }

  @Test
  void what_a_vendor_keeps_about_its_library_and_its_lines_is_never_stale() throws IOException {
    var library = write("own.json", dated("2024-01-01", "com.example:engine"), "2024-01-01");
    var lines = write("shop.json", "[{\"cycle\": \"2.0\", \"eol\": \"2099-01-01\"}]", "2024-01-01");

    assertThat(isStale(new Advisories.Source(null, library))).isFalse();
    assertThat(Catalog.read(List.of(lines), List.of(), products, NOW, warnings::add).supportAsOf())
        .contains(new AsOf(lines, LocalDate.of(2024, 1, 1), false));
  }

  @Test
  void a_vendors_own_records_are_never_stale_but_an_export_that_is_given_for_a_product_is()
      throws IOException {
    var own = write("own.json", dated("2024-01-01", "com.example:shop"), "2024-01-01");
    var export =
        write(
            "all.json",
            netty("2024-01-01") + dated("2024-01-01", "com.example:shop"),
            "2024-01-01");

    assertThat(isStale(new Advisories.Source(null, own))).isFalse();
    assertThat(isStale(new Advisories.Source("shop", own))).isFalse();
    assertThat(isStale(new Advisories.Source("shop", export))).isTrue();
  }

  @Test
  void an_answer_of_the_api_is_as_new_as_its_file() throws IOException {
    var answer =
        write("netty.json", "{\"vulns\": [%s]}".formatted(netty("2024-01-01")), "2026-11-26");

    assertThat(isStale(new Advisories.Source(null, answer))).isFalse();
  }

  @Test
  void ends_of_support_are_as_of_the_day_that_their_answer_states() throws IOException {
    var answer =
        write(
            "support.json",
            """
            {"generated_at": "2026-08-01T03:00:00+00:00",
             "result": [{"name": "tomcat", "releases": [{"name": "10.1", "isEol": false}]}]}
            """,
            "2026-11-27");
    var list = write("versions.txt", "shop 2.0", "2020-01-01");

    assertThat(
            Catalog.read(List.of(list, answer), List.of(), products, NOW, warnings::add)
                .supportAsOf())
        .contains(new AsOf(answer, LocalDate.of(2026, 8, 1), true));
    assertThat(Catalog.read(List.of(list), List.of(), products, NOW, warnings::add).supportAsOf())
        .contains(new AsOf(list, LocalDate.of(2020, 1, 1), false));
  }

  @Test
  void an_empty_folder_clears_nobody_and_an_empty_list_says_that_there_has_been_no_advisory()
      throws IOException {
    var source = new Advisories.Source("shop", Files.createDirectory(folder.resolve("osv")));
    var shop = new RunningVersion("shop", "2.0.0");

    assertThat(catalog(source).riskOf(shop, TODAY).verdict()).isEqualTo(AffectedStatus.UNKNOWN);
    assertThat(warnings).singleElement().asString().endsWith("put a file there that has only []");

    write("osv/none.json", "[]", "2020-01-01");
    assertThat(catalog(source).riskOf(shop, TODAY).verdict()).isEqualTo(AffectedStatus.UNAFFECTED);
    assertThat(isStale(source)).isFalse();
  }

  @Test
  void a_source_that_loses_all_its_records_is_refused_and_one_that_never_had_any_is_not()
      throws IOException {
    var source = new Advisories.Source("shop", write("own.json", "[]", "2026-01-01"));
    var never = catalog(source).advisories();
    catalog(source).advisories().requireNoneEmptiedSince(never);
    write("own.json", dated("2026-01-02", "com.example:shop"), "2026-01-02");
    var one = catalog(source).advisories();
    write("own.json", "[]", "2026-01-03");

    assertThatThrownBy(() -> catalog(source).advisories().requireNoneEmptiedSince(one))
        .hasMessage(source.path() + " has no records any more");
  }

  private boolean isStale(Advisories.Source source) throws IOException {
    return catalog(source).advisories().asOf().orElseThrow().isStale(TODAY);
  }

  private Catalog catalog(Advisories.Source... sources) throws IOException {
    return Catalog.read(List.of(), List.of(sources), products, NOW, warnings::add);
  }

  private static String netty(String modified) {
    return dated(modified, "io.netty:netty-handler");
  }

  private static String dated(String modified, String artifact) {
    return Osv.with(
        "ACME-" + modified + artifact,
        "\"modified\": \"%s\"".formatted(modified),
        Osv.affected(artifact, "introduced=0 fixed=1.0.0"));
  }

  private Path write(String name, String text, String day) throws IOException {
    var file = Files.writeString(folder.resolve(name), text);
    return Files.setLastModifiedTime(file, FileTime.from(Instant.parse(day + "T06:00:00Z")));
  }
}
