package dev.usagetelemetry.collector.figures.deprecations;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Days;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.LastUse;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What each stored day has seen of the deprecated features, however long ago. */
final class UseHistory {

  private static final long DAY = Duration.ofDays(1).toSeconds();

  /** A report that is due after 24 hours may be made a moment early, and that is no gap. */
  private static final String SECONDS =
      "CASE WHEN \"countedFor\" >= 86340 THEN 86400 ELSE \"countedFor\" END";

  /** Each list has a number for each feature. */
  private record DeprecatedOnDay(
      LocalDate day, List<Long> users, List<Long> reporting, List<Long> seconds)
      implements Days.Daily {}

  private final StoredDays days;
  private final Threshold threshold;
  private final List<DeprecatedOnDay> rows;

  /**
   * Reads the days.
   *
   * @param features whether a message shows a use, as SQL; NULL if it cannot tell
   */
  UseHistory(StoredDays days, List<String> features, Threshold threshold) throws SQLException {
    this.days = days;
    this.threshold = threshold;
    var sql =
        "SELECT day, %s, %s, %s FROM messages GROUP BY 1"
            .formatted(
                features.stream().map("count(nullif(%s, false))"::formatted).toList(),
                features.stream().map("count(%s)"::formatted).toList(),
                features.stream()
                    .map(
                        isUsed -> "sum(if((%s) IS NULL, 0, %s))::BIGINT".formatted(isUsed, SECONDS))
                    .toList());
    this.rows = days.source().daily(DeprecatedOnDay.class, days.shown(), sql);
  }

  /** Of the feature at a place; null if no message shows a use. */
  @Nullable LastUse lastUse(int feature) {
    var last =
        rows.stream()
            .filter(row -> row.users().get(feature) > 0)
            .max(Comparator.comparing(DeprecatedOnDay::day))
            .orElse(null);
    if (last == null) {
      return null;
    } else if (threshold.count(last.users().get(feature)) != null) {
      return new LastUse(last.day(), last.day());
    }
    var end = days.span().to();
    var week =
        DaySpan.until(
            end.minusWeeks(ChronoUnit.WEEKS.between(last.day(), end)), InstallationCounts.WEEK);
    return new LastUse(week.from(), week.to());
  }

  /**
   * The part of some days in which uses were counted. The uses after a process's last message are
   * never sent, and a day without enough messages counts as not at all.
   */
  @Nullable Figure timeCounted(int feature, DaySpan span) {
    var counted = 0.0;
    var most = 0L;
    for (var row : rows) {
      long nodes = row.reporting().get(feature);
      if (span.contains(row.day()) && threshold.nonZeroCount(nodes) != null) {
        counted += (double) row.seconds().get(feature) / (nodes * DAY);
        most = Math.max(most, nodes);
      }
    }
    return threshold.percentOfTime(counted / span.days(), most);
  }
}
