package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds out whether this version of the server has the places that a counter or a set needs. A
 * missing feature must not look unused, and a missing {@code until} must not look like growth.
 */
public final class HookedPlaces {

  private final List<Hook> hooks;
  private final Server server;
  private final JvmClasses jvm;
  private final Map<String, Optional<String>> judgedSets = new ConcurrentHashMap<>();

  public HookedPlaces(List<Hook> hooks, Server server, JvmClasses jvm) {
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

  /**
   * Returns why a set keeps objects that its {@code until} should remove; empty if it does not.
   * Avoids {@code computeIfAbsent}, whose lock would let a class loader that hangs block others.
   */
  public Optional<String> whyOnlyGrows(String set) {
    var why = judgedSets.get(set);
    if (why == null) {
      why = Optional.ofNullable(server.lostRemovals.get(set));
      if (why.isEmpty() && lacksUntil(set)) {
        why = Optional.of("can never shrink, since no place of its \"until\" was found");
      }
      judgedSets.put(set, why);
    }
    return why;
  }

  private boolean lacksUntil(String set) {
    var until = placesOf(set, Hook.Effect.DROP);
    if (until.isEmpty() || until.stream().anyMatch(new HookStates(server)::isPlaced)) {
      return false;
    } else if (server.missed().containsAll(until)) {
      return true;
    }
    try {
      // A loader that hides the class files of the set's other places says nothing about these.
      return !areInClassFiles(until) && areInClassFiles(placesOf(set, Hook.Effect.KEEP_ALL));
    } catch (RuntimeException encrypted) {
      return false;
    }
  }

  private List<Hook> placesOf(String capture, Hook.Effect effect) {
    return hooks.stream()
        .filter(hook -> hook.slot().equals(capture) && hook.effect() == effect)
        .toList();
  }

  private boolean hasOneOf(List<Hook> places) {
    return places.stream().anyMatch(new HookStates(server)::isPlaced) || areInClassFiles(places);
  }

  /** Returns whether a class file can be found that would take one of these hooks. */
  private boolean areInClassFiles(List<Hook> places) {
    var loader = server.captured().loader();
    if (!EndedLoaders.includes(loader)
        && places.stream().anyMatch(hook -> HookSite.exists(hook, loader))) {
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
