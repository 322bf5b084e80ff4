package dev.usagetelemetry.collector.figures.deprecations;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.RecentMessages;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Week;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedUsers.Users;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.use.TallyCharts;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Makes the figures of "Can we remove it?". */
public final class DeprecatedFeatures {

  private static final int WEEKS = 8;

  private DeprecatedFeatures() {}

  /** The most used first. Reads no message if nothing is deprecated. */
  public static List<DeprecatedFeature> of(
      Relation messages,
      Product product,
      Headings headings,
      NodeIdentity identity,
      InstallationCounts counts,
      PublicationPolicy policy)
      throws SQLException {
    var deprecations = product.deprecations();
    if (deprecations.isEmpty()) {
      return List.of();
    }
    var weeks = weeks(counts);
    var span = new DaySpan(weeks.get(weeks.size() - 1).from(), counts.data().to());
    var recent = RecentMessages.of(messages, counts.lately(UseCharts.DAYS), policy);
    var users = new DeprecatedUsers(recent.during(span), product, identity, counts);
    var features = new ArrayList<DeprecatedFeature>();
    for (var each : deprecations) {
      var figures = new ArrayList<Week>();
      for (var ago = 0; ago < weeks.size(); ago++) {
        figures.add(week(weeks.get(ago), users.of(each, ago), policy.threshold()));
      }
      features.add(
          new DeprecatedFeature(
              each.feature(),
              headings.of(each),
              each.isToken() ? each.path().get(each.path().size() - 1) : "",
              each.removal(),
              each.instead(),
              users.among(),
              List.copyOf(figures)));
    }
    features.sort(
        Comparator.comparing((DeprecatedFeature each) -> each.lately().reporting() == null)
            .thenComparing(each -> each.lately().users(), TallyCharts.MOST_FIRST));
    return List.copyOf(features);
  }

  /** The earlier ones are whole, since a part of a week has fewer users of a rare feature. */
  private static List<DaySpan> weeks(InstallationCounts counts) {
    var weeks = new ArrayList<>(List.of(counts.lately(InstallationCounts.WEEK)));
    while (weeks.size() < Math.min(WEEKS, counts.data().days() / InstallationCounts.WEEK)) {
      weeks.add(
          DaySpan.until(counts.data().to().minusWeeks(weeks.size()), InstallationCounts.WEEK));
    }
    return weeks;
  }

  private static Week week(DaySpan days, Users users, Threshold threshold) {
    // One node of a cluster is not nobody.
    var least = Math.min(1, users.seen());
    var reporting = Math.max(least, Math.round(users.reporting()));
    var estimated = Math.max(least, Math.round(users.estimated()));
    var others = threshold.roundedOrZero(Math.round(users.all() - users.reporting()));
    var share = threshold.proportionOfRounded(users.seen(), estimated, reporting);
    return share == null
        ? new Week(days.from(), days.to(), null, null, null, null, others)
        : new Week(
            days.from(),
            days.to(),
            threshold.rounded(reporting),
            share.count(),
            share.count() == null ? threshold.limit() : null,
            share.percent(),
            others);
  }
}
