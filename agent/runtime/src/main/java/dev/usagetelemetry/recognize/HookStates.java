package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import java.util.Map;
import java.util.TreeMap;

/** Puts into words what has become of the hooks of a server. */
public final class HookStates {
  private final Server server;

  public HookStates(Server server) {
    this.server = server;
  }

  /** The outcome of one hook. */
  public String of(Hook hook) {
    if (server.hasPlaced(hook) && hook.counts()) {
      return "in place, and counts";
    } else if (server.hasPlaced(hook)) {
      return server.hasFired(hook) ? "has fired" : "in place, but " + whyNotTaken(hook);
    }
    return server.missed().contains(hook) ? server.whyMissed(hook) : "its class is not loaded";
  }

  /** A hook at the end of a method cannot tell whether it still runs or was never called. */
  private String whyNotTaken(Hook hook) {
    if (!server.isDue(hook)) {
      return hook.requiredSlot() + " was not captured before";
    } else if (hook.condition() != null) {
      return "its \"if\" was never met";
    }
    return hook.point() == Hook.Point.ENTRY ? "never called" : "never called, or it never returned";
  }

  /** Captures that this version does not support, not even through an alternative hook. */
  public Map<String, String> missingCaptures() {
    var missing = new TreeMap<String, String>();
    for (var hook : server.missed()) {
      if (!server.hasPlaced(hook.slot())) {
        missing.put("capture " + hook.slot(), server.whyMissed(hook));
      }
    }
    return missing;
  }
}
