package dev.usagetelemetry.collector.alert;

import static java.util.Objects.requireNonNull;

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
 * When the figures need a look: they are compared with those of a week before, since many nodes
 * rest on weekends.
 *
 * @param percent by which a number has to fall
 */
public record Rule(Kind kind, int percent) {

  /** What may fall. */
  public enum Kind {
    /** The nodes of a product. */
    DIP("nodes", 20),
    /** The nodes of a version. */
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

  /** How many standard deviations chance explains. */
  private static final int CHANCE = 3;

  /**
   * Reads a rule such as {@code dip} or {@code version=50%}.
   *
   * @throws IllegalArgumentException if the text names no rule
   */
  public static Rule of(String typed) {
    var rule = TYPED.matcher(typed.toLowerCase(Locale.ROOT));
    if (!rule.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a rule: use dip, version, or a percentage as in dip=30%%".formatted(typed));
    }
    var kind = Kind.valueOf(rule.group(1).toUpperCase(Locale.ROOT));
    return new Rule(kind, rule.group(2) == null ? kind.percent : Integer.parseInt(rule.group(2)));
  }

  /** A line for each number that has fallen, with the figures. */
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
        collapsed(product, figures.threshold()).ifPresent(lines::add);
      }
    }
    return lines;
  }

  /** Nobody wants to hear for a year that a product is gone. */
  private static boolean isSilent(ProductFigures product, Figures figures) {
    var yesterday = figures.made().minusDays(1);
    return product.today() == null
        && product.day().isBefore(yesterday)
        && product.day().isAfter(yesterday.minusDays(WEEK));
  }

  /**
   * The last day has too few installations to show its nodes, which may still be many. So the
   * installations of a week before are compared with the most that can be left.
   */
  private Optional<String> collapsed(ProductFigures product, Threshold threshold) {
    return product.chart("installations").map(Point::of).orElse(List.of()).stream()
        // The line may have a gap on that very day.
        .filter(point -> !point.since().isAfter(product.day().minusDays(WEEK)))
        .filter(point -> point.since().isAfter(product.day().minusDays(WEEK + 3)))
        .max(Comparator.comparing(Point::since))
        .filter(then -> hasFallen(then.figure().number().doubleValue(), threshold.minGroup() - 1))
        .map(
            then ->
                "%s: %s installations on %s, after %s a week before"
                    .formatted(
                        product.name(), threshold.fewerThan(), product.day(), then.figure()));
  }

  private void fallen(ProductFigures product, Chart chart, Threshold threshold, List<String> to) {
    var points = Point.of(chart);
    var before = product.day().minusDays(WEEK);
    for (var then : points) {
      if (then.since().equals(before) && !then.series().equals(Grouping.OTHER)) {
        var now =
            points.stream()
                .filter(point -> point.since().equals(product.day()))
                .filter(point -> point.series().equals(then.series()))
                .map(Point::figure)
                .findFirst()
                .orElse(null);
        // A number that is hidden now may be all nodes that no series names, or just below the
        // threshold. If "other" is hidden too, it may have twice the nodes that the series leave.
        var today = points.stream().filter(point -> point.since().equals(product.day())).toList();
        var named = today.stream().filter(point -> !point.series().equals(Grouping.OTHER)).toList();
        var other =
            (requireNonNull(product.nodes()).number().doubleValue()
                    - named.stream()
                        .mapToDouble(point -> point.figure().number().doubleValue())
                        .sum())
                * (named.size() == today.size() ? 2 : 1);
        var atMost =
            now == null ? Math.max(threshold.minGroup() - 1, other) : now.number().doubleValue();
        if (hasFallen(then.figure().number().doubleValue(), atMost)) {
          to.add(line(product, then, now));
        }
      }
    }
  }

  private boolean hasFallen(double before, double now) {
    return now <= before * (100 - percent) / 100 && before - now > CHANCE * Math.sqrt(before + now);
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
