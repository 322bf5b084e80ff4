package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.exposure.Exposure.Group;
import java.util.List;

/** What {@code exposure.html} shows. */
record WhoIsExposed(Exposure exposure) {

  /** A row of its table. */
  record Line(Group group) {

    /** Its classes in the style sheet. */
    String look() {
      var severity = group.severity();
      return severity == null ? group.state().word() : "severity " + severity.word();
    }

    String name() {
      var severity = group.severity();
      if (severity != null) {
        return severity == Severity.UNKNOWN ? "unknown severity" : severity.word();
      }
      return switch (group.state()) {
        case AFFECTED -> "affected";
        case UNAFFECTED -> "no known advisory";
        case UNKNOWN -> "not checked";
      };
    }
  }

  List<Line> lines() {
    return exposure.groups().stream().filter(WhoIsExposed::isWorthARow).map(Line::new).toList();
  }

  private static boolean isWorthARow(Group group) {
    var count = group.count();
    if (group.severity() == null || group.fewerThan() != null) {
      return true;
    }
    return count != null && (group.severity() != Severity.UNKNOWN || !count.isZero());
  }

  String checked() {
    return String.join(", ", exposure.checked());
  }

  String unchecked() {
    return String.join(", ", exposure.unchecked());
  }
}
