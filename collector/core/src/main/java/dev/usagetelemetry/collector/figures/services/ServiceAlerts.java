package dev.usagetelemetry.collector.figures.services;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.figures.chart.Export;
import dev.usagetelemetry.collector.figures.chart.Labels;
import dev.usagetelemetry.collector.figures.chart.Metric;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;

/** Exports the Prometheus metrics for alerts about single services. */
final class ServiceAlerts {

  /** The largest number of samples for advisories. With 5,000 services, that is ten for each. */
  static final int MAX_ADVISORIES = 50_000;

  private static final Metric ADVISORY =
      new Metric("service_advisory", "1 for each advisory that affects a service");

  private static final Metric SUPPORT =
      new Metric("service_support", "1 for the support of a service: ended, unknown or supported");

  private static final Metric SUPPORT_END =
      new Metric(
          "service_support_end_timestamp_seconds",
          "When the next part of a service will lose its support");

  private static final Metric LAST_REPORT =
      new Metric("service_last_report_timestamp_seconds", "When a service last reported");

  static final List<Metric> METRICS = List.of(ADVISORY, SUPPORT, SUPPORT_END, LAST_REPORT);

  /**
   * Orders the advisories for export. Alerts are about new problems, so the latest high and
   * critical ones come first.
   */
  private static final Comparator<Advisory> MOST_URGENT_FIRST =
      Comparator.comparing((Advisory each) -> each.severity().compareTo(Severity.HIGH) > 0)
          .thenComparing(Advisory.LATEST_FIRST)
          .thenComparing(Advisory.MOST_SEVERE_FIRST);

  /** The advisories of one service that have not been exported yet, the most urgent first. */
  private record Pending(Labels service, Iterator<Advisory> advisories) {}

  private ServiceAlerts() {}

  static void add(Services services, Threshold threshold, Export to) {
    var queue = new ArrayDeque<Pending>();
    for (var service : services.list()) {
      var of = Labels.of("service", ServicesExport.nameOf(service));
      to.add(SUPPORT, threshold.count(1), of.and("support", service.risk().support().word()));
      var end = service.risk().nextEnd();
      if (end != null) {
        to.add(SUPPORT_END, threshold.time(end.atStartOfDay(ZoneOffset.UTC).toInstant()), of);
      }
      service.stacks().stream()
          .map(Services.Stack::lastReport)
          .max(Comparator.naturalOrder())
          .ifPresent(last -> to.add(LAST_REPORT, threshold.time(last), of));
      queue.add(new Pending(of, advisories(service).iterator()));
    }
    // The services take turns, so that each gets its most urgent advisories exported before the
    // limit is reached.
    var room = MAX_ADVISORIES;
    while (room > 0 && !queue.isEmpty()) {
      var next = queue.remove();
      if (next.advisories().hasNext()) {
        to.add(ADVISORY, threshold.count(1), labels(next.service(), next.advisories().next()));
        room--;
        queue.add(next);
      }
    }
  }

  private static List<Advisory> advisories(Services.Service service) {
    var byId = new LinkedHashMap<String, Advisory>();
    service.stacks().stream()
        .flatMap(stack -> stack.findings().stream())
        .sorted(MOST_URGENT_FIRST)
        .forEachOrdered(each -> byId.putIfAbsent(each.id(), each));
    return List.copyOf(byId.values());
  }

  private static Labels labels(Labels service, Advisory advisory) {
    return service.and("advisory", advisory.id()).and("severity", advisory.severity().word());
  }
}
