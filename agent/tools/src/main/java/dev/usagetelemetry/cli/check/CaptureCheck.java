package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.Paths;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Checks what a profile captures. A start that no hook sees is an error, anything else a note. */
final class CaptureCheck {

  private final Versions versions;
  private final CommonCauses causes;
  private final List<Finding> findings;

  private CaptureCheck(Versions versions, CommonCauses causes, List<Finding> findings) {
    this.versions = versions;
    this.causes = causes;
    this.findings = findings;
  }

  /**
   * Finds the captures that a version of the server lacks.
   *
   * @param causes collects the captures that no version has, since fields depend on them
   */
  static List<Finding> findings(Profile profile, Versions versions, CommonCauses causes) {
    var check = new CaptureCheck(versions, causes, new ArrayList<>());
    var bySlot = new LinkedHashMap<String, List<Hook>>();
    for (var hook : profile.hooks()) {
      if (hook.effect() == Hook.Effect.DROP) {
        check.alternative(hook);
        check.findings.addAll(check.misled("capture." + hook.slot(), List.of(hook)));
      } else if (hook.effect() == Hook.Effect.LOWER) {
        // A peak without its way down is absent, so that is checked like a capture of its own.
        bySlot.computeIfAbsent(hook.slot() + ".until", slot -> new ArrayList<>()).add(hook);
      } else {
        bySlot.computeIfAbsent(hook.slot(), slot -> new ArrayList<>()).add(hook);
      }
    }
    bySlot.forEach((slot, hooks) -> check.slot(slot, hooks, otherStarts(slot, profile)));
    return check.findings;
  }

  /** Further ways to start, such as of older versions. One with "after" may never be due. */
  private static List<Hook> otherStarts(String slot, Profile profile) {
    return profile.hooks().stream()
        .filter(hook -> hook.meaning() == Hook.Meaning.STARTED && !hook.slot().equals(slot))
        .filter(hook -> hook.requiredSlot().isEmpty())
        .toList();
  }

  private void slot(String slot, List<Hook> hooks, List<Hook> otherStarts) {
    var where = "capture." + slot;
    var without = lackingAll(hooks);
    var starts =
        hooks.stream().anyMatch(hook -> hook.meaning() == Hook.Meaning.STARTED)
            && lackingAll(otherStarts).stream().anyMatch(without::contains);
    var misled = misled(where, hooks);
    var refused =
        misled.stream().filter(each -> each.severity() == Finding.Severity.ERROR).toList();
    if (!refused.isEmpty() && hooks.stream().allMatch(this::isNowhere)) {
      causes.addCapture(
          slot, refused.stream().map(Finding::what).collect(Collectors.joining("; ")), true);
      return;
    }
    findings.addAll(misled);
    if (hooks.stream().allMatch(this::isNowhere)) {
      var why = hooks.stream().map(this::nowhere).collect(Collectors.joining("; "));
      causes.addCapture(slot, starts ? why + "; so no server is recognized" : why, starts);
      return;
    }
    hooks.forEach(this::alternative);
    if (!without.isEmpty()) {
      var what = "is not captured in " + String.join(", ", without);
      findings.add(
          starts
              ? Finding.error(where, what + ": the server would never be recognized")
              : Finding.note(where, what));
    }
  }

  private List<Finding> misled(String where, List<Hook> hooks) {
    return versions.all().stream()
        .flatMap(
            paths ->
                hooks.stream()
                    .flatMap(
                        hook ->
                            SourceMethodCheck.finding(where, hook, hooks, paths.hooked()).stream()))
        .distinct()
        .toList();
  }

  private List<String> lackingAll(List<Hook> hooks) {
    return versions.matching(paths -> hooks.stream().allMatch(hook -> takesNothing(paths, hook)));
  }

  /** Notes a hook that no version has, although other hooks do its job. */
  private void alternative(Hook hook) {
    if (isNowhere(hook) && versions.matching(paths -> isRefused(paths, hook)).isEmpty()) {
      findings.add(Finding.note("capture." + hook.slot(), nowhere(hook)));
    }
  }

  private static boolean isRefused(Paths paths, Hook hook) {
    return paths.hooked().placementOf(hook) instanceof Placement.Refused;
  }

  private boolean isNowhere(Hook hook) {
    return versions.matching(paths -> takesNothing(paths, hook)).size() == versions.size();
  }

  private String nowhere(Hook hook) {
    var why = versions.all().iterator().next().whyMissing(hook);
    return hook.describe() + " exists in no version: " + why;
  }

  private static boolean takesNothing(Paths paths, Hook hook) {
    return paths.hooked().capturedTypes(hook).isEmpty();
  }
}
