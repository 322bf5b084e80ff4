package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides whether a counter that has counted nothing is reported as zero. Zero is reported only if
 * this version of the server has the counted methods, so that a missing feature does not look
 * unused.
 */
public final class CountedPlaces {

  private final List<Hook> hooks;
  private final Server server;
  private final JvmClasses jvm;

  public CountedPlaces(List<Hook> hooks, Server server, JvmClasses jvm) {
    this.hooks = hooks;
    this.server = server;
    this.jvm = jvm;
  }

  /**
   * Returns whether a counter has a hook that is in place, or would be if the server loaded its
   * class. A counter of a peak needs both a hook that increments and a hook that decrements.
   */
  public boolean exist(String capture) {
    var byEffect =
        hooks.stream()
            .filter(hook -> hook.slot().equals(capture))
            .collect(Collectors.groupingBy(Hook::effect));
    return byEffect.values().stream().allMatch(this::hasOneOf);
  }

  private boolean hasOneOf(List<Hook> places) {
    var loader = server.captured().loader();
    if (places.stream().anyMatch(server::hasPlaced)
        || (!EndedLoaders.includes(loader)
            && places.stream().anyMatch(hook -> HookSite.exists(hook, loader)))) {
      return true;
    }
    var hooked = hooks.stream().map(Hook::className).collect(Collectors.toSet());
    var modules = new ModuleClassFiles(jvm, hooked);
    for (var hook : places) {
      var classFile = modules.find(hook.className());
      if (classFile != null && HookSite.isIn(classFile, hook)) {
        return true;
      }
    }
    return false;
  }
}
