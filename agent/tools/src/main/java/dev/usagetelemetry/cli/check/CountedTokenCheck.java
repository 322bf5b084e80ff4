package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.List;

/** Finds the texts in a tally of uses that the counted value can never have. */
final class CountedTokenCheck {

  private CountedTokenCheck() {}

  static List<Finding> findings(String where, Field tally, Profile profile, Versions versions) {
    var hooks =
        profile.hooks().stream()
            .filter(hook -> tally.captureNames().contains(hook.slot()))
            .toList();
    var findings = new ArrayList<Finding>();
    for (var text : ((FieldKind.Tally) tally.kind()).vocabulary().tokens().keySet()) {
      var reasons =
          versions.all().stream()
              .flatMap(
                  paths -> hooks.stream().flatMap(hook -> paths.hooked().whyNeverTaken(hook, text)))
              .toList();
      if (!reasons.isEmpty() && !reasons.contains("")) {
        findings.add(Finding.error(where, reasons.get(0)));
      }
    }
    return findings;
  }
}
