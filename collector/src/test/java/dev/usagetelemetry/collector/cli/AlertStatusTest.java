package dev.usagetelemetry.collector.cli;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.fleet.Fleet;
import dev.usagetelemetry.collector.fleet.PastDays;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.store.DayFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cron job learns from the status that the figures need a look. */
class AlertStatusTest {

  @TempDir Path folder;

  @Test
  void publish_ends_with_a_status_of_its_own_if_a_product_is_silent() throws Exception {
    var today = LocalDate.now(Clock.systemUTC());
    store(today.minusDays(5), today.minusDays(2));
    assertThat(publish("--alert", "dip,version")).isEqualTo(3);
    assertThat(folder.resolve("page/index.html")).isNotEmptyFile();
    assertThat(publish("--alert", "version")).isZero();
    assertThat(publish()).isZero();
    assertThat(publish("--alert", "dips")).isEqualTo(2);
  }

  private int publish(String... more) {
    var words = new ArrayList<>(List.of("publish", "--data", folder + "/data"));
    words.addAll(List.of("--to", folder + "/page"));
    words.addAll(List.of(more));
    return Main.commandLine()
        .setErr(new PrintWriter(new StringWriter()))
        .execute(words.toArray(String[]::new));
  }

  private void store(LocalDate first, LocalDate end) throws Exception {
    var fleet = Fleet.of(List.of(BUILT_IN.named("kafka")), 60, 7, first, end);
    var reader = new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));
    try (var store = DayFiles.withoutExpiry(DataFolder.in(folder.resolve("data")), BUILT_IN)) {
      new PastDays(reader, store).store(fleet, first, end);
    }
  }
}
