package dev.usagetelemetry.attach;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.capture.LiveDeployments;
import dev.usagetelemetry.capture.SettledCapture.Seen;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.Profile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells a profile's author which captures the running server does not use as they assume. */
final class CaptureWarnings {

  private CaptureWarnings() {}

  /** Returns what each doubtful capture has seen and what to do about it, by the capture's name. */
  static Map<String, String> of(Profile profile, CapturedObjects captured, JvmClasses jvm) {
    var deployments = new LiveDeployments(captured, jvm).ofProduct();
    var warnings = new LinkedHashMap<String, String>();
    for (var hook : profile.hooks()) {
      var warning =
          hook.effect() == Effect.KEEP_SETTLED
              ? ofSettled(seen(hook.slot(), captured, deployments), profile)
              : ofSet(hook, captured);
      if (warning != null) {
        warnings.put(hook.slot(), warning);
      }
    }
    return warnings;
  }

  /** Returns the most doubtful thing that a deployment's settled capture has seen. */
  private static Seen seen(String slot, CapturedObjects ofJvm, List<CapturedObjects> deployments) {
    var worst =
        deployments.stream()
            .map(deployment -> deployment.seen(slot))
            .max(Seen::compareTo)
            .orElse(Seen.NOTHING);
    // A later war's object always comes after the start, and a removed war takes its object along.
    return worst.compareTo(Seen.ONE_AFTER_START) > 0 || worst == ofJvm.seen(slot)
        ? worst
        : Seen.ONE;
  }

  private static @Nullable String ofSettled(Seen seen, Profile profile) {
    var advice =
        " capture the object that owns the right one, or delete this capture and its fields.";
    return switch (seen) {
      case NOTHING ->
          "has seen no object. Capture a class that your server does construct, or delete this capture"
              + " and its fields, unless it is a lazy bean or needs"
              + " another configuration: the object of one request does not describe the server.";
      case ONE -> null;
      case ONE_AFTER_START ->
          startsAtAnEntry(profile)
              ? null
              : "has seen no object before the start, and reads a later one. If it belongs to"
                  + " one request, delete this capture and its fields.";
      case SEVERAL_BEFORE_START ->
          "has seen several objects before the start, and reads the last one. If the server"
              + " also uses the others,"
              + advice;
      case FURTHER_AFTER_START ->
          "has seen several objects, one of them after the start, so its fields are left out."
              + " Either"
              + advice;
    };
  }

  /** A server that starts at the entry of a method such as {@code main} builds everything later. */
  private static boolean startsAtAnEntry(Profile profile) {
    return profile.hooks().stream()
        .anyMatch(hook -> hook.meaning() == Meaning.STARTED && hook.point() == Hook.Point.ENTRY);
  }

  private static @Nullable String ofSet(Hook hook, CapturedObjects captured) {
    var hasNoMeans = hook.meaning() == Meaning.NOTHING || hook.meaning() == Meaning.PRESENT;
    return hook.effect() == Effect.KEEP_ALL && hasNoMeans && captured.hasMissedRemoval(hook.slot())
        ? "\"until\" has fired for an object that the set did not have, so its count may be wrong."
            + " If the server removes by name or replaces its objects, count its own collection."
        : null;
  }
}
