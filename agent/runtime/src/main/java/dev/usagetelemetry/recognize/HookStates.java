package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.recognize.Server.Stage;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes in words, for diagnostics, whether each hook of a server was placed and has fired. */
public final class HookStates {
  private final Server server;

  public HookStates(Server server) {
    this.server = server;
  }

  public String of(Hook hook) {
    if (stageOf(hook) == Stage.MATCHED) {
      return "its " + Server.TOO_LATE;
    } else if (isPlaced(hook) && hook.counts()) {
      return "in place, and counts";
    } else if (isPlaced(hook)) {
      var hasFired = stageOf(hook) == Stage.FIRED || hasKeptEarlyObject(hook);
      return hasFired ? "has fired" : "in place, but " + whyNotTaken(hook);
    }
    return server.missed().contains(hook) ? whyMissed(hook) : "its class is not loaded";
  }

  /** Returns the furthest stage of the hooks that equal this one; null if no class is loaded. */
  private @Nullable Stage stageOf(Hook hook) {
    return server.states.stream()
        .filter(state -> state.hook.equals(hook))
        .map(state -> state.stage)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  boolean isPlaced(Hook hook) {
    var stage = stageOf(hook);
    return stage == Stage.PLACED || stage == Stage.FIRED;
  }

  private String whyMissed(Hook hook) {
    return server.refusals.getOrDefault(hook.slot(), "this version does not have it");
  }

  /** A settled capture also keeps an object that comes before the capture in its {@code after}. */
  private boolean hasKeptEarlyObject(Hook hook) {
    return server.captured().settled(hook.slot()) != null && !server.hasCaptured(hook);
  }

  /**
   * Returns why a placed hook has not fired. For a hook at a method's exit, it is unknown whether
   * the method still runs or was never called.
   */
  private String whyNotTaken(Hook hook) {
    if (!server.isDue(hook) && hook.effect() != Hook.Effect.KEEP_SETTLED) {
      return hook.requiredSlot() + " was not captured before";
    } else if (hook.condition() != null) {
      return "its \"if\" was never met";
    }
    return hook.point() == Hook.Point.ENTRY ? "never called" : "never called, or it never returned";
  }

  /**
   * Returns the captures (named objects or counters of the profile) for which a hook could not be
   * placed and none is in place, or that have lost a place, as a map from "capture NAME" to the
   * reason.
   *
   * @param isReported tests whether the message has a capture's fields all the same
   */
  public Map<String, String> missingCaptures(Predicate<Hook> isReported) {
    var missing = new TreeMap<String, String>();
    for (var hook : server.missed()) {
      var slot = hook.slot();
      if (server.captured().isIncomplete(slot)) {
        missing.put("capture " + slot, server.captured().whyUnknown(slot));
      } else if (!server.hasSlot(Stage.PLACED, slot) && !isReported.test(hook)) {
        missing.put("capture " + slot, whyMissed(hook));
      }
    }
    return missing;
  }
}
