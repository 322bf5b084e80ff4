package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.resolve.Finding;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value of the option {@code --accept}: a field or a section that some versions of the server are
 * known to lack.
 *
 * @param place the field or section, with or without the prefix {@code message.}
 * @param version the version that lacks it, or null for any version
 */
record KnownDifference(String place, @Nullable String version) {

  static KnownDifference of(String typed) {
    var parts = typed.split("@", 2);
    return new KnownDifference(parts[0].strip(), parts.length == 1 ? null : parts[1].strip());
  }

  /**
   * Returns the findings with each difference between server versions that {@code --accept} names
   * turned into a note. An accepted difference that does not occur gets a note too. Errors stay
   * errors.
   */
  static List<Finding> accept(List<KnownDifference> known, List<Finding> findings) {
    var result = new ArrayList<Finding>();
    for (var finding : findings) {
      result.add(
          known.stream().anyMatch(each -> each.covers(finding))
              ? Finding.note(finding.where(), "accepted: " + finding.what())
              : finding);
    }
    for (var each : known) {
      if (findings.stream().noneMatch(each::covers)) {
        var where = each.version == null ? "any version" : each.version;
        result.add(Finding.note(each.place, "is accepted, but does not differ in " + where));
      }
    }
    return result;
  }

  private boolean covers(Finding finding) {
    var where = finding.where() + ".";
    return finding.severity() == Finding.Severity.DIFFERS
        && (version == null || version.equals(finding.version()))
        && (where.startsWith(place + ".") || where.startsWith("message." + place + "."));
  }
}
