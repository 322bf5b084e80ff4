package dev.usagetelemetry.collector.figures.installations;

import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The installations of a product, counted once for all spans of days that the page shows. */
public final class InstallationCounts {

  static final int MONTH = 30;
  public static final int WEEK = 7;

  private final Population counted;

  private final DaySpan data;
  private final List<DaySpan> weeks;
  private final List<DaySpan> months;
  private final Installations installations;

  InstallationCounts(Messages messages, Population counted) throws SQLException {
    this.data = messages.span();
    this.weeks = whole(day -> day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)));
    this.months = whole(day -> day.with(TemporalAdjusters.firstDayOfNextMonth()));
    var lately = Stream.of(data.last(MONTH));
    var spans = Stream.of(weeks.stream(), months.stream(), lately).flatMap(each -> each).toList();
    this.installations = new Installations(messages, spans);
    this.counted = counted;
  }

  /** Weeks or months; only whole ones, since the others would look like a dip. */
  private List<DaySpan> whole(UnaryOperator<LocalDate> next) {
    return data.split(next).stream()
        .filter(span -> next.apply(span.from().minusDays(1)).equals(span.from()))
        .filter(span -> next.apply(span.from()).minusDays(1).equals(span.to()))
        .toList();
  }

  /** The lower end for a span. Short-lived ones are left out only if they are no small group. */
  long shown(DaySpan span, Threshold threshold) {
    return threshold.partOrAll(
        installations.in(span, counted).atLeast(),
        installations.in(span, Population.EVERYBODY).atLeast());
  }

  public Installations estimates() {
    return installations;
  }

  /** Who counts as an installation. */
  public Population counted() {
    return counted;
  }

  public DaySpan data() {
    return data;
  }

  List<DaySpan> weeks() {
    return weeks;
  }

  List<DaySpan> months() {
    return months;
  }

  public Counted nodes() {
    return installations.areNamed() ? Counted.SERVERS : Counted.STARTS;
  }
}
