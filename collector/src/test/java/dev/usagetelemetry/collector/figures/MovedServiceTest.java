package dev.usagetelemetry.collector.figures;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.LabeledMessages;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The only service on a vulnerable H2 also reports from a safe Kafka. Each letter of a history is a
 * day on which that product has reported, and the last day is today.
 */
class MovedServiceTest {

  private static final LocalDate FRIDAY = LocalDate.parse("2026-11-27");
  private static final int PODS = 3;

  private static final String VULNERABLE =
      "service_advisory{service=\"shop\",advisory=\"CVE-2026-1\"";
  private static final String CLEAR = "service_advisories{service=\"shop\",severity=\"\"} 0";

  private static final String MESSAGE =
      """
      {"version": "%s", "uptime": "40.00:00:0%s", "environment": {"javaVersion": 21}}
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "xxxxxxxxxxxx....., ............xxxxx",
    "xxxxxxxxxxxxxxx.., ...............x.",
    // The rollout takes some hours, or spans midnight.
    "xxxxxxxxxxxxx...., ............xxxxx",
    "xxxxxxxxxxxxxx..., ............xxxxx",
    // The service is down between the two.
    "xxxxxxxxxxx......, ..............xxx"
  })
  void a_service_that_has_moved_loses_its_old_row_and_lacks_no_messages(String h2, String kafka)
      throws Exception {
    assertThat(metrics(h2, kafka)).contains(CLEAR).doesNotContain(VULNERABLE);
  }

  @ParameterizedTest
  @CsvSource({
    // Only the messages of one product are lost, also for almost a week.
    "xxxxxxxxxxxxxx..., xxxxxxxxxxxxxxxxx",
    "xxxxxxxxxx......., xxxxxxxxxxxxxxxxx",
    // The second product is new, but has run beside the first.
    "xxxxxxxxxxxxxx..., ..........xxxxxxx",
    // All messages are lost, and one product is back first, or has been added meanwhile.
    "xxxxxxxxxxxxx...., xxxxxxxxxxxxx..xx",
    "xxxxxxxxxxxxxx..., ................x"
  })
  void a_service_with_two_products_keeps_its_row_during_an_outage(String h2, String kafka)
      throws Exception {
    assertThat(metrics(h2, kafka)).contains(VULNERABLE).doesNotContain(CLEAR);
  }

  private String metrics(String h2, String kafka) throws Exception {
    store("h2", "3.9.1", h2);
    store("kafka", "4.4.0", kafka);
    var osv = Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=4.2.0");
    var file = Files.writeString(folder.resolve("osv.json"), osv);
    var sources = List.of(new Advisories.Source("kafka", file), new Advisories.Source("h2", file));
    var policy =
        new PublicationPolicy(new Threshold(1), null, Advisories.NONE, List.of(), true, true)
            .with(Catalog.read(List.of(), sources, BUILT_IN, Instant.EPOCH, _ -> {}));
    return FigureMetrics.text(new StoredDays(folder.resolve("data")).figures(policy, FRIDAY));
  }

  private void store(String product, String version, String history) throws Exception {
    for (var at = history.indexOf('x'); at >= 0; at = history.indexOf('x', at + 1)) {
      var day = FRIDAY.minusDays(history.length() - 1L - at);
      var reader = new LabeledMessages(BUILT_IN, day.atTime(12, 0).toInstant(ZoneOffset.UTC));
      var messages = new ArrayList<StoredMessage>();
      for (var pod = 0; pod < PODS; pod++) {
        messages.add(reader.read(product, "shop", MESSAGE.formatted(version, pod)));
      }
      try (var store = DayFiles.withoutExpiry(DataFolder.in(folder.resolve("data")), BUILT_IN)) {
        store.store(day, messages);
      }
    }
  }
}
