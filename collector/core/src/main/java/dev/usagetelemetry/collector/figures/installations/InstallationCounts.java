package dev.usagetelemetry.collector.figures.installations;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Estimate;
import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.NodeIdentity;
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

  public InstallationCounts(StoredDays days, NodeIdentity identity, PublicationPolicy policy)
      throws SQLException {
    this.data = days.span();
    this.weeks = whole(day -> day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)));
    this.months = whole(day -> day.with(TemporalAdjusters.firstDayOfNextMonth()));
    var lately = Stream.of(lately(WEEK), lately(MONTH));
    var spans = Stream.of(weeks.stream(), months.stream(), lately).flatMap(each -> each).toList();
    this.installations = new Installations(days.source(), identity, data, spans);
    // Without ids, a server that restarts daily looks like a test, and only the vendor can know.
    this.counted =
        policy.withTests() && !installations.areNamed() ? Population.EVERYBODY : Population.IN_USE;
  }

  /** Weeks or months; only whole ones, since the others would look like a dip. */
  private List<DaySpan> whole(UnaryOperator<LocalDate> next) {
    return data.split(next).stream()
        .filter(span -> next.apply(span.from().minusDays(1)).equals(span.from()))
        .filter(span -> next.apply(span.from()).minusDays(1).equals(span.to()))
        .toList();
  }

  /** The last days, or all if there are fewer. */
  public DaySpan lately(int days) {
    return data.last(days);
  }

  /** How many installations reported on the last day. */
  public Estimate onLastDay() {
    return installations.in(DaySpan.day(data.to()), Population.EVERYBODY);
  }

  public Installations estimates() {
    return installations;
  }

  /** Whom the headlines count. */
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
