package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import java.util.List;

/**
 * Tells a feature that nobody has used from one that this version of the server does not have. Both
 * have counted nothing, but only the first is a zero.
 */
public final class CountedPlaces {

  private CountedPlaces() {}

  /**
   * Whether the hooks of a counter are in place, or would be if the server loaded their class. A
   * peak needs its way down too.
   *
   * @param hooks all of the profile
   */
  public static boolean exist(String capture, List<Hook> hooks, Server server) {
    var own = hooks.stream().filter(hook -> hook.slot().equals(capture)).toList();
    return own.stream().map(Hook::effect).distinct().allMatch(effect -> has(own, effect, server));
  }

  private static boolean has(List<Hook> hooks, Effect effect, Server server) {
    return hooks.stream()
        .filter(hook -> hook.effect() == effect)
        .anyMatch(
            hook -> server.hasPlaced(hook) || HookSite.exists(hook, server.captured().loader()));
  }
}
