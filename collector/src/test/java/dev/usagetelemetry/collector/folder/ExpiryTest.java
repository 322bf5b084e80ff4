package dev.usagetelemetry.collector.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Period;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder has the 90 days before today. */
class ExpiryTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);
  private static final Period KEEP = Period.ofDays(91);

  private DataFolder data;
  private Expiry expiry;
  private Duration running = Duration.ZERO;

  @BeforeEach
  void store(@TempDir Path folder) throws IOException {
    data = DataFolder.in(folder);
    Files.createDirectories(folder.resolve("kafka"));
    for (var age = 1; age <= 90; age++) {
      Files.createFile(data.packedDay("kafka", TODAY.minusDays(age)));
    }
    expiry = new Expiry(data, () -> running.toNanos());
  }

  private int leftAfter(int minutes, LocalDate today, Period keep) throws IOException {
    running = running.plusMinutes(minutes);
    expiry.remove(today, keep);
    return data.packedDays("kafka").size();
  }

  /** The 26th began less than two days before any moment of the 27th, and the 25th did not. */
  @Test
  @ExpectedWarnings("89 days from 2026-08-29 to 2026-11-25 are older than --keep")
  void a_day_goes_once_its_beginning_is_older_than_the_period() throws IOException {
    leftAfter(0, TODAY, Period.ofDays(2));
    leftAfter(60, TODAY, Period.ofDays(2));

    assertThat(data.packedDays("kafka")).containsExactly(LocalDate.of(2026, 11, 26));
  }

  @Test
  @ExpectedWarnings("76 days from 2026-09-03 to 2026-11-17 are older than --keep")
  void a_few_days_go_at_once_and_many_after_an_hour() throws IOException {
    assertThat(leftAfter(0, TODAY, Period.ofDays(86))).isEqualTo(85);
    assertThat(leftAfter(0, TODAY, Period.ofDays(10))).isEqualTo(85);
    assertThat(leftAfter(59, TODAY, Period.ofDays(10))).isEqualTo(85);
    assertThat(leftAfter(1, TODAY, Period.ofDays(10))).isEqualTo(9);
  }

  @Test
  @ExpectedWarnings("90 days from 2026-08-29 to 2026-11-26 are older than --keep")
  void each_jump_of_the_clock_has_an_hour_of_its_own() throws IOException {
    assertThat(leftAfter(600, TODAY.plusDays(400), KEEP)).isEqualTo(90);
    assertThat(leftAfter(50, TODAY, KEEP)).isEqualTo(90);
    assertThat(leftAfter(50, TODAY.plusDays(400), KEEP)).isEqualTo(90);
    assertThat(leftAfter(50, TODAY.plusDays(400), KEEP)).isEqualTo(90);
  }

  @Test
  @ExpectedWarnings({
    "20 days from 2026-08-29 to 2026-09-17 are older than --keep",
    "70 days from 2026-09-18 to 2026-11-26 are older than --keep"
  })
  void only_the_days_that_were_announced_go_after_the_hour() throws IOException {
    assertThat(leftAfter(0, TODAY.plusDays(20), KEEP)).isEqualTo(90);
    assertThat(leftAfter(60, TODAY.plusDays(400), KEEP)).isEqualTo(70);
  }

  @Test
  @ExpectedWarnings("from 2026-09-05 to 2026-09-05 are older than --keep")
  void a_clock_that_races_takes_no_more_than_a_week_in_an_hour() throws IOException {
    for (var days = 1; days < 50; days++) {
      assertThat(leftAfter(1, TODAY.plusDays(days), KEEP)).isEqualTo(90 - Math.min(days, 7));
    }
  }

  @Test
  @ExpectedWarnings("3 days from 2026-11-24 to 2026-11-26 are older than --keep")
  void a_jump_does_not_take_the_few_days_of_a_young_folder() throws IOException {
    for (var age = 4; age <= 90; age++) {
      data.removeDay(TODAY.minusDays(age));
    }
    assertThat(leftAfter(0, TODAY.plusDays(400), KEEP)).isEqualTo(3);
  }
}
