package dev.usagetelemetry.collector.figures.services;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.figures.chart.Export;
import dev.usagetelemetry.collector.figures.chart.Labels;
import dev.usagetelemetry.collector.figures.chart.Metric;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** The metrics by which a team is told of its service. Each names the service. */
final class ServiceAlerts {

  /** With 5,000 services, each has room for ten advisories. */
  static final int MOST_ADVISORIES = 50_000;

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

  /** An alert is for news, so the latest of the high and critical advisories must have room. */
  private static final Comparator<Advisory> MOST_URGENT_FIRST =
      Comparator.comparing((Advisory each) -> each.severity().compareTo(Severity.HIGH) > 0)
          .thenComparing(Advisory.LATEST_FIRST)
          .thenComparing(Advisory.MOST_SEVERE_FIRST);

  /**
   * An advisory of a service.
   *
   * @param rank its place among those of that service
   */
  private record Finding(Labels service, Advisory advisory, int rank) {}

  private ServiceAlerts() {}

  static void add(Services services, Threshold threshold, Export to) {
    var findings = new ArrayList<Finding>();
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
      var rank = 0;
      for (var advisory : advisories(service)) {
        findings.add(new Finding(of, advisory, rank++));
      }
    }
    findings.stream()
        .sorted(Comparator.comparingInt(Finding::rank))
        .limit(MOST_ADVISORIES)
        .forEach(each -> to.add(ADVISORY, threshold.count(1), labels(each)));
  }

  private static List<Advisory> advisories(Services.Service service) {
    var byId = new LinkedHashMap<String, Advisory>();
    service.stacks().stream()
        .flatMap(stack -> stack.findings().stream())
        .sorted(MOST_URGENT_FIRST)
        .forEachOrdered(each -> byId.putIfAbsent(each.id(), each));
    return List.copyOf(byId.values());
  }

  private static Labels labels(Finding finding) {
    return finding
        .service()
        .and("advisory", finding.advisory().id())
        .and("severity", finding.advisory().severity().word());
  }
}
