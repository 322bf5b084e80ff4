package dev.usagetelemetry.collector.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.HandTurnedClock;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.schema.SchemaField;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Changed files take effect, and broken ones do not. */
class LiveInputsTest {
  private static final class Options {
    @Mixin ProductOptions known;
    @Mixin ReleaseOptions releases;
  }

  @TempDir Path folder;
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final HandTurnedClock clock = new HandTurnedClock("2026-11-27T12:00:00Z");
  private LiveInputs news;

  @BeforeEach
  void start() throws IOException {
    write("shop.json", schema("carts"));
    write("versions.txt", "shop 1.0.1\nshop 1.0.2 2026-11-28");
    Files.createDirectories(folder.resolve("osv/2026"));
    write("osv/first.json", advisory(1));
    var options =
        CommandLine.populateCommand(
            new Options(),
            "--schema=" + folder.resolve("shop.json"),
            "--versions=" + folder.resolve("versions.txt"),
            "--advisories=shop=" + folder.resolve("osv"));
    news =
        new LiveInputs(
            options.known.reloaded(DataFolder.in(folder.resolve("data")), metrics),
            new ProductChoice(),
            options.releases,
            metrics,
            clock);
  }

  @Test
  void each_kind_of_file_is_read_again_once_it_has_stopped_changing() throws IOException {
    assertThat(news.refresh()).isFalse();
    write("shop.json", schema("baskets"));
    write("versions.txt", "shop 1.0.17");
    write("osv/2026/second.json", advisory(2));

    assertThat(List.of(news.refresh(), news.refresh(), news.refresh()))
        .containsExactly(false, true, false);
    assertThat(news.state().all().named("shop").fields())
        .extracting(SchemaField::column)
        .contains("carts", "baskets");
    assertThat(notices()).contains("1.0.17", "CVE-2026-1", "CVE-2026-2");
  }

  @Tag("full")
  @Test
  void a_broken_file_leaves_the_last_good_state_until_it_is_mended() throws IOException {
    var good = news.state();
    var files =
        Map.of("schema", "shop.json", "versions", "versions.txt", "advisories", "osv/first.json");
    for (var broken :
        List.of(
            "",
            "{\"id\": \"cut",
            "<html>502 Bad Gateway</html>",
            "{\"message\": \"rate limit exceeded\"}")) {
      for (var file : files.values()) {
        write(file, broken);
      }
      settle();

      assertThat(files.keySet()).as(broken).allMatch(this::hasFailed);
      assertThat(news.state()).isSameAs(good);
    }

    write("osv/first.json", advisory(3));
    Files.delete(folder.resolve("versions.txt"));
    settle();

    assertThat(files.keySet()).filteredOn(this::hasFailed).containsOnly("schema", "versions");
    assertThat(notices()).contains("1.0.1", "CVE-2026-3");
  }

  @Tag("full")
  @Test
  void a_planned_release_is_told_on_its_day() {
    assertThat(notices()).doesNotContain("1.0.2");
    clock.turn(Duration.ofDays(1));

    assertThat(news.refresh()).isTrue();
    assertThat(notices()).contains("1.0.2");
  }

  private void settle() {
    news.refresh();
    news.refresh();
  }

  private boolean hasFailed(String option) {
    return metrics.get("telemetry.reload.failed").tag("option", option).gauge().value() == 1;
  }

  private String notices() {
    return news.state().notices().files().get("shop");
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static String advisory(int number) {
    return Osv.record("CVE-2026-" + number, "HIGH", "introduced=0 fixed=2.0.0");
  }

  private static String schema(String field) {
    return "{\"properties\": {\"version\": {\"type\": \"string\"}, \"%s\": {\"type\": \"integer\"}}}"
        .formatted(field);
  }
}
