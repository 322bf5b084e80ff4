package dev.usagetelemetry.collector.figures.deprecations;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Bound;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Reach;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Week;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Window;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.figures.use.FeatureUsers;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Among;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Whom;
import dev.usagetelemetry.collector.figures.use.TallyCharts;
import dev.usagetelemetry.collector.figures.use.Users;
import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Eras;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the figures of "Can we remove it?". "None" makes somebody remove a feature, so they count
 * every node, and only what was seen.
 */
public final class DeprecatedFeatures {

  private static final int WEEKS = 8;

  private final List<Deprecation> deprecations;
  private final StoredDays days;
  private final Threshold threshold;
  private final Among among;
  private final FeatureUsers users;
  private final UseHistory history;

  private DeprecatedFeatures(Reporters reporters) throws SQLException {
    this.deprecations = reporters.product().deprecations();
    this.days = reporters.days();
    this.threshold = reporters.threshold();
    var installations = reporters.counts().onLastDay();
    this.among =
        installations.isRange() || installations.atMost() == 0 ? Among.NODES : Among.INSTALLATIONS;
    var isUsed =
        deprecations.stream()
            .map(each -> Eras.ifReportable(reporters.product(), each, isUsed(each)))
            .toList();
    var periods = Stream.of(Reach.values()).map(reach -> days.lately(reach.days()));
    this.users =
        new FeatureUsers(
            days,
            reporters.identity(),
            among,
            isUsed,
            Stream.concat(weeks(days).stream(), periods).toList());
    this.history = new UseHistory(days, isUsed, threshold);
  }

  /** The most used first. Reads no message if nothing is deprecated. */
  public static List<DeprecatedFeature> of(Reporters reporters, Headings headings)
      throws SQLException {
    if (reporters.product().deprecations().isEmpty()) {
      return List.of();
    }
    var all = new DeprecatedFeatures(reporters);
    return IntStream.range(0, all.deprecations.size())
        .mapToObj(at -> all.feature(at, headings))
        .sorted(
            Comparator.comparing((DeprecatedFeature each) -> each.lately().reporting() == null)
                .thenComparing(each -> each.lately().users(), TallyCharts.MOST_FIRST)
                .thenComparing(each -> each.lastUse() == null))
        .toList();
  }

  /** NULL if the message lacks the field. */
  private static String isUsed(Deprecation deprecation) {
    return deprecation.fields().stream()
        .map(SchemaField::column)
        .map(DuckDb::quoteIdentifier)
        .map(
            column ->
                deprecation.word().isEmpty()
                    ? "TRY_CAST(%s AS DOUBLE) > 0".formatted(column)
                    : column + "::VARCHAR = " + DuckDb.quoteLiteral(deprecation.word()))
        .collect(Collectors.joining(", ", "greatest(", ")"));
  }

  /** The earlier ones are whole, since a part of a week has fewer users of a rare feature. */
  private static List<DaySpan> weeks(StoredDays days) {
    var weeks = new ArrayList<>(List.of(days.lately(InstallationCounts.WEEK)));
    while (weeks.size() < Math.min(WEEKS, days.span().days() / InstallationCounts.WEEK)) {
      weeks.add(DaySpan.until(days.span().to().minusWeeks(weeks.size()), InstallationCounts.WEEK));
    }
    return weeks;
  }

  private DeprecatedFeature feature(int at, Headings headings) {
    var each = deprecations.get(at);
    return new DeprecatedFeature(
        each.feature(),
        headings.of(each),
        each.isToken() ? each.path().get(each.path().size() - 1) : "",
        each.removal(),
        each.instead(),
        among.word(),
        weeks(days).stream().map(week -> use(at, week)).toList(),
        Stream.of(Reach.values()).map(reach -> window(at, reach)).toList(),
        history.lastUse(at));
  }

  private Window window(int at, Reach reach) {
    var span = days.lately(reach.days());
    var share = share(users.of(at, span, Whom.EVERYBODY));
    var countsUses = deprecations.get(at).fields().get(0).meaning() == SchemaField.Meaning.USES;
    return new Window(
        reach,
        use(at, span),
        users.isLowerBound(at, span) ? Bound.LOWER : Bound.EXACT,
        share == null
            ? null
            : threshold.roundedPartOf(share, users.of(at, span, Whom.SHORT_LIVED).count()),
        countsUses ? history.timeCounted(at, days.span().last(reach.days())) : null);
  }

  private Week use(int at, DaySpan span) {
    var counted = users.of(at, span, Whom.EVERYBODY);
    var others = threshold.roundedOrZero(Math.round(counted.all() - counted.reporting()));
    var share = share(counted);
    return share == null
        ? new Week(span.from(), span.to(), null, null, null, null, others)
        : new Week(
            span.from(),
            span.to(),
            threshold.rounded(counted.total()),
            share.count(),
            share.fewerThan(),
            share.percent(),
            others);
  }

  private @Nullable Proportion share(Users counted) {
    return threshold.proportionOfRounded(counted.seen(), counted.count(), counted.total());
  }
}
