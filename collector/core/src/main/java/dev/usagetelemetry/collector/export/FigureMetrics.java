package dev.usagetelemetry.collector.export;

import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Labels;
import dev.usagetelemetry.collector.figures.chart.Metric;
import dev.usagetelemetry.collector.release.AsOf;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the page's current figures in Prometheus's text format. Whatever the page hides is missing
 * here too.
 *
 * <p>Prometheus's own writer sorts the labels and writes {@code 90.0} for 90. That would break
 * scripts that read figures.txt line by line, so this class writes the lines itself.
 */
public final class FigureMetrics {

  private static final String PREFIX = "usage_telemetry_";

  private static final Metric DAY =
      new Metric("day_timestamp_seconds", "The beginning of the day that the figures are about");

  private static final Metric ADVISORIES =
      new Metric("advisories_timestamp_seconds", "The day as of which the advisories are known");

  private static final Metric SUPPORT =
      new Metric("support_timestamp_seconds", "The day as of which the ends of support are known");

  private final StringBuilder text = new StringBuilder();

  private FigureMetrics() {}

  public static String text(Figures figures) {
    var lines = new FigureMetrics();
    lines.declare(DAY);
    for (var product : figures.products()) {
      lines.sample(DAY, Labels.of("product", product.id()), seconds(product.day()));
    }
    lines.age(ADVISORIES, figures.knowledge().advisories());
    lines.age(SUPPORT, figures.knowledge().support());
    var export = Exports.of(figures);
    for (var metric : Exports.METRICS) {
      lines.declare(metric);
      export
          .samples(metric)
          .forEach(each -> lines.sample(metric, each.labels(), each.value().number()));
    }
    return lines.text.toString();
  }

  private void age(Metric metric, @Nullable AsOf asOf) {
    declare(metric);
    if (asOf != null) {
      sample(
          metric, Labels.of("source", asOf.isDownload() ? "download" : "own"), seconds(asOf.day()));
    }
  }

  private static long seconds(LocalDate day) {
    return day.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
  }

  private void declare(Metric metric) {
    text.append("# HELP %s%s %s.\n".formatted(PREFIX, metric.name(), metric.help()));
    text.append("# TYPE %s%s gauge\n".formatted(PREFIX, metric.name()));
  }

  private void sample(Metric metric, Labels labels, Number value) {
    var pairs =
        labels.pairs().stream()
            .map(pair -> pair.getKey() + "=\"" + escaped(pair.getValue()) + '"')
            .collect(Collectors.joining(",", "{", "} "));
    text.append(PREFIX).append(metric.name()).append(pairs).append(number(value)).append('\n');
  }

  private static String number(Number value) {
    var number = value.doubleValue();
    return number == Math.rint(number) ? String.valueOf(value.longValue()) : String.valueOf(number);
  }

  /**
   * Escapes a Prometheus label value, so that a backslash, double quote or line feed from a message
   * cannot break the line's syntax.
   */
  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
