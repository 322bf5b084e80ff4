package dev.usagetelemetry.collector.alert;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Point;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rule of {@code publish --alert}, which is met when a number of nodes has dropped by more than
 * chance explains. The last day is compared with a week earlier, because many nodes are off on
 * weekends.
 *
 * @param percent the smallest drop that counts
 */
public record Rule(Kind kind, int percent) {

  /** The numbers that a rule can watch. */
  public enum Kind {
    /** Watches all nodes of a product. */
    DIP("nodes", 20),
    /** Watches the nodes of each version. */
    VERSION("versions", 80);

    private final String chart;
    private final int percent;

    Kind(String chart, int percent) {
      this.chart = chart;
      this.percent = percent;
    }
  }

  private static final Pattern TYPED =
      Pattern.compile("\\s*(dip|version)\\s*(?:[=:]\\s*(\\d{1,2})\\s*%?)?\\s*");

  private static final int WEEK = 7;

  /**
   * The number of standard deviations that a drop must exceed, so that chance does not trigger an
   * alert.
   */
  private static final int MIN_DEVIATIONS = 3;

  /** Parses a rule such as {@code dip} or {@code version=50%}, and rejects any other text. */
  public static Rule of(String typed) {
    var rule = TYPED.matcher(typed.toLowerCase(Locale.ROOT));
    if (!rule.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a rule: use dip, version, or a percentage as in dip=30%%".formatted(typed));
    }
    var kind = Kind.valueOf(rule.group(1).toUpperCase(Locale.ROOT));
    return new Rule(kind, rule.group(2) == null ? kind.percent : Integer.parseInt(rule.group(2)));
  }

  /** Returns an alert text for each product or version that meets this rule. */
  public List<String> met(Figures figures) {
    var lines = new ArrayList<String>();
    for (var product : figures.products()) {
      if (kind == Kind.DIP && isSilent(product, figures)) {
        lines.add("%s: no node has reported since %s".formatted(product.name(), product.day()));
      }
      if (product.nodes() != null) {
        product
            .chart(kind.chart)
            .ifPresent(chart -> fallen(product, chart, figures.threshold(), lines));
      } else if (kind == Kind.DIP) {
        fallenInstallations(product, figures.threshold()).ifPresent(lines::add);
      }
    }
    return lines;
  }

  /**
   * Returns whether a product last reported two to seven days before the figures were made. The
   * upper limit keeps the alert from repeating for a year.
   */
  private static boolean isSilent(ProductFigures product, Figures figures) {
    var yesterday = figures.made().minusDays(1);
    return product.today() == null
        && product.day().isBefore(yesterday)
        && product.day().isAfter(yesterday.minusDays(WEEK));
  }

  /**
   * Returns an alert text if a product whose nodes are not shown has lost installations within a
   * week. If they are too few to be shown, it assumes that as many remain as the threshold can
   * hide.
   */
  private Optional<String> fallenInstallations(ProductFigures product, Threshold threshold) {
    var points = product.chart("installations").map(Point::of).orElse(List.of());
    var now =
        points.stream()
            .filter(point -> point.since().equals(product.day()))
            .map(Point::figure)
            .findFirst();
    return points.stream()
        // The chart may have no point exactly a week earlier, so also accept the two days before
        // that.
        .filter(point -> !point.since().isAfter(product.day().minusDays(WEEK)))
        .filter(point -> point.since().isAfter(product.day().minusDays(WEEK + 3)))
        .max(Comparator.comparing(Point::since))
        .filter(
            then ->
                hasFallen(
                    then.figure().number().doubleValue(),
                    now.map(count -> count.number().intValue()).orElse(threshold.minGroup() - 1)))
        .map(
            then ->
                "%s: %s installations on %s, after %s a week before"
                    .formatted(
                        product.name(),
                        now.map(Figure::toString).orElse(threshold.fewerThan()),
                        product.day(),
                        then.figure()));
  }

  private void fallen(ProductFigures product, Chart chart, Threshold threshold, List<String> to) {
    var points = Point.of(chart);
    var before = product.day().minusDays(WEEK);
    var today =
        points.stream()
            .filter(point -> point.since().equals(product.day()))
            .collect(toMap(Point::series, Point::figure));
    // A version may have no number today, so assume the larger of two bounds: one less than the
    // minimum group size, and the nodes outside the shown versions. The latter is doubled if the
    // group "other" is hidden, because one shown number may then be approximate.
    var factor = today.remove(Grouping.OTHER) == null ? 2 : 1;
    var named = threshold.total(List.copyOf(today.values())).number().doubleValue();
    var other = factor * (requireNonNull(product.nodes()).number().doubleValue() - named);
    for (var then : points) {
      if (then.since().equals(before) && !then.series().equals(Grouping.OTHER)) {
        var now = today.get(then.series());
        var atMost =
            now == null ? Math.max(threshold.minGroup() - 1, other) : now.number().doubleValue();
        if (hasFallen(then.figure().number().doubleValue(), atMost)) {
          to.add(line(product, then, now));
        }
      }
    }
  }

  private boolean hasFallen(double before, double now) {
    return now <= before * (100 - percent) / 100
        && before - now > MIN_DEVIATIONS * Math.sqrt(before + now);
  }

  private String line(ProductFigures product, Point before, @Nullable Figure now) {
    return "%s%s: %s on %s, after %s a week before"
        .formatted(
            product.name(),
            kind == Kind.DIP ? "" : " " + before.series(),
            now == null ? "no group of nodes is left" : now + " nodes",
            product.day(),
            before.figure());
  }
}
