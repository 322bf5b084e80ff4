package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Among;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Whom;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Proportion;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The share that has used each counted feature in the last week. */
final class UserShares {

  private final Reporters reporters;
  private final List<SchemaField> features;
  private final boolean countsEverybody;
  private final Among among;
  private final DaySpan week;
  private final FeatureUsers users;

  UserShares(Reporters reporters, List<SchemaField> features, boolean countsEverybody)
      throws SQLException {
    this.reporters = reporters;
    this.features = features;
    this.countsEverybody = countsEverybody;
    this.among = reporters.counts().estimates().areNamed() ? Among.INSTALLATIONS : Among.NODES;
    this.week = reporters.days().lately(InstallationCounts.WEEK);
    var isUsed =
        features.stream().map(field -> DuckDb.quoteIdentifier(field.column()) + " > 0").toList();
    this.users =
        new FeatureUsers(reporters.days(), reporters.identity(), among, isUsed, List.of(week));
  }

  /** Of the feature at a place; null if too few report it. */
  @Nullable Proportion of(int feature) {
    var everybody = users.of(feature, week, Whom.EVERYBODY);
    var alone = List.of(features.get(feature));
    if (reporters.product().deprecations().stream().anyMatch(each -> each.fields().equals(alone))) {
      // "Can we remove it?" has this figure too.
      return reporters
          .threshold()
          .proportionOfRounded(everybody.seen(), everybody.count(), everybody.total());
    }
    var lasting = users.of(feature, week, Whom.LASTING);
    var misleads = lasting.asked() == 0 || (lasting.areAllOrNone() && !everybody.areAllOrNone());
    var counted = countsEverybody || misleads ? everybody : lasting;
    return reporters.threshold().proportion(counted.seen(), counted.count(), counted.total());
  }

  /** What is counted. */
  String among() {
    return among.word();
  }

  String words() {
    var isLowerBound =
        IntStream.range(0, features.size()).anyMatch(at -> users.isLowerBound(at, week));
    return Words.sentences(
        "Share of the %s that used a feature at least once %s".formatted(among(), week.words()),
        isLowerBound
            ? "Ids do not link all of these days, so it is the most that were seen at a time"
            : "");
  }
}
