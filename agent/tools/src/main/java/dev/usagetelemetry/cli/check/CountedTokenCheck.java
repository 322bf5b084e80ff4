package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.NearestKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a field that counts calls by a value, such as an argument, for listed values that can
 * never occur, such as a misspelled enum constant.
 */
final class CountedTokenCheck {

  /**
   * Limits the findings about one field's impossible values, because a hook that counts by the
   * wrong argument can cause hundreds.
   */
  private static final int MAX_FINDINGS = 10;

  private CountedTokenCheck() {}

  static List<Finding> findings(String where, Field tally, Profile profile, Versions versions) {
    var hooks =
        profile.hooks().stream()
            .filter(hook -> tally.captureNames().contains(hook.slot()))
            .toList();
    var tokens = ((FieldKind.Tally) tally.kind()).vocabulary().tokens().keySet();
    var labels = hooks.stream().map(Hook::label).filter(label -> !label.isEmpty()).toList();
    if (!labels.isEmpty()) {
      var known = Set.copyOf(labels);
      return tokens.stream()
          .filter(text -> !known.contains(text))
          .map(text ->
              Finding.error(where, "no place has the token " + text + NearestKey.hint(text, known)))
          .toList();
    }
    var findings = new ArrayList<Finding>();
    for (var text : tokens) {
      var reasons =
          versions.all().stream()
              .flatMap(resolver ->
                  hooks.stream().flatMap(hook -> resolver.hooked().whyNeverTaken(hook, text)))
              .toList();
      if (!reasons.isEmpty() && !reasons.contains("")) {
        findings.add(Finding.error(where, reasons.get(0)));
      }
    }
    if (findings.isEmpty()) {
      askedForItsText(hooks, versions)
          .map(type -> "counts by the toString() of " + type + ", which class files do not show")
          .ifPresent(what -> findings.add(Finding.note(where, what)));
    }
    return findings.stream().limit(MAX_FINDINGS).toList();
  }

  private static Optional<JavaType> askedForItsText(List<Hook> hooks, Versions versions) {
    return versions.all().stream()
        .map(TypeResolver::hooked)
        .flatMap(version ->
            hooks.stream()
                .filter(hook -> !hook.valueToCapture().isClass())
                .flatMap(hook -> version.capturedTypes(hook).stream())
                .filter(type -> !version.isOwnText(type)))
        .findFirst();
  }
}
