package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that the methods which a profile hooks to capture objects or count calls exist in the
 * given versions of the server.
 */
final class CaptureCheck {

  private final Versions versions;
  private final CommonCauses causes;
  private final boolean isStrict;
  private final List<Finding> findings = new ArrayList<>();

  private CaptureCheck(Versions versions, CommonCauses causes, boolean isStrict) {
    this.isStrict = isStrict;
    this.versions = versions;
    this.causes = causes;
  }

  /**
   * Returns the findings about the objects that a profile's hooks capture. An object that no server
   * version has goes to {@code causes} instead, so that its fields are not reported one by one.
   */
  static List<Finding> findings(
      Profile profile, Versions versions, CommonCauses causes, boolean isStrict) {
    var check = new CaptureCheck(versions, causes, isStrict);
    var bySlot = new LinkedHashMap<String, List<Hook>>();
    for (var hook : profile.hooks()) {
      if (hook.effect() == Hook.Effect.DROP) {
        check.alternative(hook, profile.hooks());
        check.findings.addAll(check.misled("capture." + hook.slot(), List.of(hook)));
      } else if (hook.effect() == Hook.Effect.LOWER) {
        // The hook that decrements a peak counter is checked as its own group, because the counter
        // is useless without it.
        bySlot.computeIfAbsent(hook.slot() + ".until", slot -> new ArrayList<>()).add(hook);
      } else {
        bySlot.computeIfAbsent(hook.slot(), slot -> new ArrayList<>()).add(hook);
      }
    }
    profile.hooks().stream()
        .filter(hook -> !isUntil(hook))
        .forEach(hook -> check.excuseIfReplaced(hook, profile.hooks()));
    bySlot.forEach((slot, hooks) -> check.slot(slot, hooks, profile));
    return check.findings;
  }

  /**
   * Returns the hooks that signal the server's start and belong to a capture other than {@code
   * slot}. Hooks that wait for another capture ({@code after}) are left out, because they may never
   * fire.
   */
  private static List<Hook> otherStarts(String slot, Profile profile) {
    return profile.hooks().stream()
        .filter(hook -> revealsServer(hook) && !hook.slot().equals(slot))
        .filter(hook -> hook.requiredSlot().isEmpty())
        .toList();
  }

  private void slot(String slot, List<Hook> hooks, Profile profile) {
    var where = "capture." + slot;
    var without = lackingAll(hooks);
    var starts =
        hooks.stream().anyMatch(hook -> revealsServer(hook))
            && lackingAll(otherStarts(slot, profile)).stream().anyMatch(without::contains);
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
      causes.addCapture(
          slot,
          starts ? why + "; so no server is recognized" : why,
          isStrict || starts || isOnlyEmptied(slot, profile));
      return;
    }
    hooks.forEach(hook -> alternative(hook, hooks));
    if (!without.isEmpty()) {
      var what = "is not captured in " + String.join(", ", without);
      findings.add(
          starts
              ? Finding.error(where, what + ": the server would never be recognized")
              : Finding.note(where, what));
    }
  }

  /**
   * Returns whether the server has the {@code until} of a set whose {@code on} it lacks. The
   * feature is then not missing but renamed, and a fallback such as 0 would be a wrong value.
   */
  private boolean isOnlyEmptied(String slot, Profile profile) {
    return profile.hooks().stream()
        .anyMatch(hook -> hook.slot().equals(slot) && isUntil(hook) && !isNowhere(hook));
  }

  private List<Finding> misled(String where, List<Hook> hooks) {
    return versions.all().stream()
        .flatMap(resolver ->
            hooks.stream()
                .flatMap(hook ->
                    SourceMethodCheck.finding(where, hook, hooks, resolver.hooked()).stream()))
        .distinct()
        .toList();
  }

  private List<String> lackingAll(List<Hook> hooks) {
    return versions.matching(
        resolver -> hooks.stream().allMatch(hook -> takesNothing(resolver, hook)));
  }

  /**
   * Reports a hook whose method exists in no version of the server: as a note if an existing hook
   * can replace it and the check is not strict, otherwise as an error. A method that exists but
   * cannot be hooked is reported elsewhere.
   */
  private void alternative(Hook hook, List<Hook> all) {
    if (isNowhere(hook) && versions.matching(resolver -> isRefused(resolver, hook)).isEmpty()) {
      var isReplaced = all.stream().anyMatch(other -> hasSameJob(hook, other) && !isNowhere(other));
      findings.add(Finding.of(isStrict || !isReplaced, "capture." + hook.slot(), nowhere(hook)));
    }
  }

  /**
   * Returns whether one hook can replace the other: they have the same capture and counting label,
   * and both or neither are {@code until} hooks, which remove an object or count down.
   */
  private static boolean hasSameJob(Hook one, Hook other) {
    return one.slot().equals(other.slot())
        && isUntil(one) == isUntil(other)
        && one.label().equals(other.label());
  }

  /**
   * Marks the capture (named server object) that a hook fills as optional, if this hook or an
   * equivalent one exists in some version of the server. Hooks are equivalent if they fill the same
   * capture in the same way, or signal the same event, such as the start. A capture that the hook
   * waits for is marked too, if an equivalent hook does not need it.
   */
  private void excuseIfReplaced(Hook hook, List<Hook> all) {
    var replacements =
        all.stream()
            .filter(other ->
                hasSameJob(hook, other)
                    || (hook.meaning() != Hook.Meaning.NOTHING
                        && hook.meaning() != Hook.Meaning.PRESENT
                        && other.meaning() == hook.meaning()))
            .filter(other -> !isNowhere(other))
            .toList();
    if (!replacements.isEmpty()) {
      causes.excuse(hook.slot());
    }
    for (var slot : hook.awaitedSlots()) {
      if (replacements.stream().anyMatch(other -> !other.awaitedSlots().contains(slot))) {
        causes.excuse(slot);
      }
    }
  }

  /** Returns whether a hook is a start, or shows the product of a profile that has no start. */
  private static boolean revealsServer(Hook hook) {
    return hook.meaning() == Hook.Meaning.STARTED || hook.meaning() == Hook.Meaning.PRESENT;
  }

  private static boolean isUntil(Hook hook) {
    return hook.effect() == Hook.Effect.DROP || hook.effect() == Hook.Effect.LOWER;
  }

  private static boolean isRefused(TypeResolver resolver, Hook hook) {
    return resolver.hooked().placementOf(hook) instanceof Placement.Refused;
  }

  private boolean isNowhere(Hook hook) {
    return versions.matching(resolver -> takesNothing(resolver, hook)).size() == versions.size();
  }

  private String nowhere(Hook hook) {
    var why = versions.all().iterator().next().whyMissing(hook);
    return hook.describe() + " exists in no version: " + why;
  }

  private static boolean takesNothing(TypeResolver resolver, Hook hook) {
    return resolver.hooked().capturedTypes(hook).isEmpty();
  }
}
