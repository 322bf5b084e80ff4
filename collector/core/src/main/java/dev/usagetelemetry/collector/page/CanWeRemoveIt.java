package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.DeprecatedFeature.Week;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The part of a product's page about deprecated features. It says what was seen and who was not,
 * and gives no assurance: those who opt out may be just the ones who need a feature.
 */
final class CanWeRemoveIt {

  private static final String PART =
      """
      <figure class="removals"><figcaption><h3>Can we remove it?</h3></figcaption>
      <ul class="scroll">
      %s</ul>
      <p>Use %s, among those whose version can report it.%s</p>
      <p><b>Not counted:</b> those who have opted out, have no agent or cannot reach the collector, and by default test installations. A use outside these days is missed too.%s</p></figure>
      """;

  private static final String FEATURE =
      """
      <li data-feature="%s"><div><b>%s</b><p>%s</p></div>
      <div>%s<p>%s</p></div>
      <div>%s</div></li>
      """;

  private CanWeRemoveIt() {}

  /** Empty if nothing is deprecated. */
  static String html(List<DeprecatedFeature> features, Threshold threshold) {
    if (features.isEmpty()) {
      return "";
    }
    var days = features.get(0).lately();
    return PART.formatted(
        features.stream().map(each -> feature(each, threshold)).collect(Collectors.joining()),
        days.since().equals(days.until())
            ? "on " + days.until()
            : "from %s to %s".formatted(days.since(), days.until()),
        threshold.isOwnFleet()
            ? ""
            : " Each count is rounded to %s.".formatted(threshold.multiple()),
        features.stream().allMatch(each -> each.token().isEmpty())
            ? ""
            : " A version that reports a field, but does not know the token, looks as if it did not use it.");
  }

  private static String feature(DeprecatedFeature feature, Threshold threshold) {
    var removal = feature.removal().isEmpty() ? "" : "To be removed in " + feature.removal() + ". ";
    var others = feature.lately().notReporting();
    return FEATURE.formatted(
        Html.escape(feature.feature()),
        Html.escape(feature.title()),
        Html.escape((removal + feature.instead()).strip()),
        verdict(feature),
        others != null && others.isZero()
            ? ""
            : "Not counted: %s whose messages lack it."
                .formatted(others == null ? threshold.fewerThan() : others),
        trend(feature.weeks()));
  }

  private static String verdict(DeprecatedFeature feature) {
    var week = feature.lately();
    var reporting = week.reporting();
    if (reporting == null) {
      return "<b>Unknown:</b> too few %s report it".formatted(feature.among());
    }
    var users = week.users();
    var among = reporting.isOne() ? feature.among().replaceFirst("s$", "") : feature.among();
    if (users != null && users.isZero()) {
      return "<b class=\"unseen\">No use seen:</b> %s %s".formatted(share(week), among);
    }
    return "<b class=\"used\">In use:</b> %s %s%s"
        .formatted(share(week), among, users == null ? "" : " (" + week.percent() + "%)");
  }

  /** As in "fewer than 20 of 12,400". */
  private static String share(Week week) {
    var users = week.users();
    var count = users == null ? "fewer than " + week.fewerThan() : users.isZero() ? "none" : users;
    return count + " of " + week.reporting();
  }

  /** A bar for each week, the oldest first, and the words for the oldest that is known. */
  private static String trend(List<Week> weeks) {
    var oldest = weeks.size() - 1;
    while (oldest > 0 && weeks.get(oldest).reporting() == null) {
      oldest--;
    }
    if (oldest == 0) {
      return "<p>No trend yet.</p>";
    }
    var highest = weeks.stream().map(Week::percent).filter(Objects::nonNull).max(Figure::compareTo);
    var bars = new StringBuilder();
    for (var ago = oldest; ago >= 0; ago--) {
      bars.append(bar(weeks.get(ago), highest.map(CanWeRemoveIt::real).orElse(0.0)));
    }
    return "<span class=\"weeks\">%s</span><p>%s earlier: %s.</p>"
        .formatted(bars, oldest == 1 ? "A week" : oldest + " weeks", share(weeks.get(oldest)));
  }

  private static String bar(Week week, double highest) {
    var percent = week.percent();
    return "<i title=\"Until %s: %s\"%s style=\"height: %d%%\"></i>"
        .formatted(
            week.until(),
            week.reporting() == null ? "unknown" : share(week),
            percent == null ? " class=\"hidden\"" : "",
            percent == null || highest == 0 ? 0 : Math.round(100 * real(percent) / highest));
  }

  private static double real(Figure figure) {
    return figure.number().doubleValue();
  }
}
