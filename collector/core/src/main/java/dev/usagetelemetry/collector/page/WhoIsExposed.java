package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.figures.Exposure;
import dev.usagetelemetry.collector.figures.Exposure.Group;
import dev.usagetelemetry.collector.figures.Exposure.OfAdvisory;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.stream.Collectors;

/** The part of a product's page about advisories. Anybody may have written their texts. */
final class WhoIsExposed {

  private static final String PART =
      """
      <figure class="exposure"><figcaption><h3>Who is exposed</h3></figcaption>
      <div class="scroll"><table><thead><tr><th>version</th><th>%s</th><th>percent</th><th></th></tr></thead><tbody>
      %s</tbody></table></div>
      <p>By the version on %s and its most severe advisory%s. Whether a server uses the affected feature is not known.%s</p>
      %s</figure>
      """;

  private static final String ADVISORIES =
      """
      <details><summary>Advisories</summary><div class="scroll"><table class="advisories">
      <thead><tr><th>id</th><th>severity</th><th>%s</th><th>percent</th><th>fixed in</th><th>summary</th></tr></thead><tbody>
      %s</tbody></table></div></details>
      """;

  private WhoIsExposed() {}

  /** Empty if the product has no list of advisories. */
  static String html(ProductFigures product, Threshold threshold) {
    var exposure = product.exposure();
    if (exposure == null) {
      return "";
    }
    return PART.formatted(
        exposure.among(),
        exposure.groups().stream()
            .map(group -> row(group, threshold))
            .collect(Collectors.joining()),
        product.day(),
        product.tests() != null && product.tests().isZero() ? "" : ", without tests",
        threshold.isOwnFleet()
            ? ""
            : " Each count is rounded to %s.".formatted(threshold.multiple()),
        advisories(exposure));
  }

  private static String row(Group group, Threshold threshold) {
    var severity = group.severity();
    var count = group.count();
    if (severity == Severity.UNKNOWN && count != null && count.isZero()) {
      return "";
    }
    var percent = group.percent();
    return "<tr class=\"%s\"><td>%s</td><td>%s</td><td>%s</td><td><i style=\"width: %s%%\"></i></td></tr>\n"
        .formatted(
            severity == null ? group.state().word() : "severity " + severity.word(),
            name(group),
            count == null ? threshold.fewerThan() : count,
            percent == null ? "" : percent,
            percent == null ? "0" : percent);
  }

  private static String name(Group group) {
    var severity = group.severity();
    if (severity != null) {
      return severity == Severity.UNKNOWN ? "unknown severity" : severity.word();
    }
    return switch (group.state()) {
      case AFFECTED -> "affected";
      case UNAFFECTED -> "no known advisory";
      case UNKNOWN -> "unknown";
    };
  }

  private static String advisories(Exposure exposure) {
    var rows = exposure.advisories().stream().map(WhoIsExposed::row).collect(Collectors.joining());
    return rows.isEmpty() ? "" : ADVISORIES.formatted(exposure.among(), rows);
  }

  private static String row(OfAdvisory advisory) {
    return "<tr><td>%s</td><td>%s</td><td>%s</td><td>%s</td><td>%s</td><td>%s</td></tr>\n"
        .formatted(
            Html.escape(advisory.id()),
            advisory.severity().word(),
            advisory.count(),
            advisory.percent(),
            advisory.fixed().isEmpty() ? "no known fix" : Html.escape(advisory.fixed()),
            Html.escape(advisory.summary()));
  }
}
