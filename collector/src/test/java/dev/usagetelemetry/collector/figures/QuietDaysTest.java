package dev.usagetelemetry.collector.figures;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Few messages or none can mean an outage, a weekend, or a fleet that has shrunk. */
class QuietDaysTest {

  private static final LocalDate MONDAY = LocalDate.parse("2026-11-23");

  private static final String BROKER =
      """
      {"version": "%s", "uptime": "90.00:00:00", "countedFor": "1.00:00:00",
       "transactions": {"Commit": 10},
       "cluster": {"nodeId": "%2$08d-0000-8000-8000-000000000000",
                   "leaderId": "%2$08d-0000-8000-8000-000000000000"}}
      """;

  private interface Versions {
    String of(int daysAgo, int broker);
  }

  @TempDir Path folder;

  @Test
  void a_release_that_ends_most_of_the_fleet_is_news() throws Exception {
    store(
        40,
        ago -> ago < 10 ? 40 : 120,
        (ago, broker) -> ago < 12 && broker > 40 ? "4.4.1" : "4.4.0");

    assertThat(news(MONDAY)).containsExactly("40 installations on a typical day, down from 120");
  }

  @Test
  void an_outage_of_five_days_gives_a_note_but_no_news_and_no_uses() throws Exception {
    store(40, ago -> ago <= 5 ? 2 : 60, (_, broker) -> broker <= 2 ? "3.6.2" : "4.4.0");

    var figures = figures(MONDAY);
    assertThat(figures.notes()).map(Note::cause).containsExactly(Note.Cause.FEW_MESSAGES);
    assertThat(figures.products().getFirst().changes()).isEmpty();
    assertThat(figures.products().getFirst().uses())
        .isNotEmpty()
        .allMatch(use -> use.perDay() == null);
  }

  @Test
  void a_fleet_that_is_off_on_weekends_has_stopped_only_when_it_misses_monday() throws Exception {
    store(35, ago -> isWeekend(ago) ? 0 : 40, (ago, _) -> ago < 14 ? "4.4.0" : "4.3.1");

    assertThat(notes(MONDAY)).isEmpty();
    assertThat(news(MONDAY)).singleElement().asString().contains("of the nodes on 2026-11-20");
    assertThat(notes(MONDAY.plusDays(1))).containsExactly("The messages stopped after 2026-11-20.");
    assertThat(news(MONDAY.plusDays(1))).isEmpty();
  }

  @Test
  void a_long_pause_does_not_make_the_next_silence_usual() throws Exception {
    store(40, ago -> ago == 40 || ago == 5 ? 30 : 0, (_, _) -> "4.4.0");

    assertThat(notes(MONDAY)).contains("The messages stopped after 2026-11-18.");
  }

  @ParameterizedTest
  @CsvSource({
    "30, ''",
    "1, 'Far fewer messages of Apache Kafka than usual arrived on 2026-11-22, 2026-11-21, so installations may be missing.'",
    "0, 'The messages stopped after 2026-11-20.'"
  })
  void the_first_weekend_gets_a_note_only_if_hardly_anybody_reports(int brokers, String note)
      throws Exception {
    store(7, ago -> isWeekend(ago) ? brokers : 100, (_, _) -> "4.4.0");

    assertThat(String.join("", notes(MONDAY))).isEqualTo(note);
  }

  @Test
  void a_small_fleet_that_has_shrunk_keeps_its_uses_a_day() throws Exception {
    store(30, ago -> ago <= 10 ? 3 : 8, (_, _) -> "4.4.0");

    assertThat(figures(MONDAY).products().getFirst().uses())
        .filteredOn(use -> use.field().equals("transactions.Commit"))
        .map(use -> String.valueOf(use.perDay()))
        .containsExactly("30");
  }

  private static boolean isWeekend(int daysAgo) {
    return MONDAY.minusDays(daysAgo).getDayOfWeek().getValue() > 5;
  }

  /** Stores the messages of single brokers on the days before {@link #MONDAY}. */
  private void store(int days, IntUnaryOperator brokers, Versions versions) throws Exception {
    var reader = new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));
    try (var store = DayFiles.withoutExpiry(DataFolder.in(folder), BUILT_IN)) {
      for (var ago = days; ago > 0; ago--) {
        var messages = new ArrayList<StoredMessage>();
        for (var broker = 1; broker <= brokers.applyAsInt(ago); broker++) {
          var json = BROKER.formatted(versions.of(ago, broker), broker);
          messages.add(reader.read("kafka", json.getBytes(UTF_8)));
        }
        if (!messages.isEmpty()) {
          store.store(MONDAY.minusDays(ago), messages);
        }
      }
      store.begin(MONDAY);
    }
  }

  private List<String> news(LocalDate today) throws Exception {
    return figures(today).products().getFirst().changes();
  }

  private List<String> notes(LocalDate today) throws Exception {
    return figures(today).notes().stream().map(Note::words).toList();
  }

  private Figures figures(LocalDate today) throws Exception {
    var data = DataFolder.in(folder);
    var maker = new FiguresMaker(data, BUILT_IN, Policies.of(new Threshold(1)));
    return new Archive(data, BUILT_IN).read(today, null, files -> maker.make(files, today));
  }
}
