package dev.usagetelemetry.instrument;

import java.lang.instrument.Instrumentation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Opens packages of named modules for reflection, to the agent only. */
public final class Modules {

  private Modules() {}

  public static void open(Instrumentation instrumentation, Class<?> inPackage) {
    openPackages(instrumentation, inPackage.getModule(), inPackage.getPackageName());
  }

  static void openPackages(Instrumentation instrumentation, Module module, String... packages) {
    // Map.of with one entry would load one more class at each server start.
    var closed = new HashMap<String, Set<Module>>(2);
    for (var name : packages) {
      closed.put(name, Set.of(Modules.class.getModule()));
    }
    instrumentation.redefineModule(module, Set.of(), Map.of(), closed, Set.of(), Map.of());
  }

  /**
   * Opens all closed packages of a named module to the agent, except those of {@code java.base}.
   */
  public static void open(Instrumentation instrumentation, Module module) {
    var agent = Modules.class.getModule();
    var closed = new HashMap<String, Set<Module>>();
    if (module.isNamed() && module != Object.class.getModule()) {
      for (var name : module.getPackages()) {
        if (!module.isOpen(name, agent)) {
          closed.put(name, Set.of(agent));
        }
      }
    }
    if (!closed.isEmpty()) {
      instrumentation.redefineModule(module, Set.of(), Map.of(), closed, Set.of(), Map.of());
    }
  }
}
