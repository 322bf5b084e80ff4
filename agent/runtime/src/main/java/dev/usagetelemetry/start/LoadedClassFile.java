package dev.usagetelemetry.start;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.io.IOException;
import java.util.List;

/** Reads the file of a loaded class, since reflection would load the types of all its methods. */
final class LoadedClassFile {

  private LoadedClassFile() {}

  /** Returns the hooks that this version of a class has no place for; none if that is unknown. */
  static List<Hook> hooksWithoutPlace(Class<?> loaded, List<Hook> hooks) {
    if (EndedLoaders.includes(loaded.getClassLoader())) {
      return List.of();
    }
    try (var in = loaded.getResourceAsStream("/" + loaded.getName().replace('.', '/') + ".class")) {
      if (in == null) {
        return List.of();
      }
      var classFile = in.readAllBytes();
      return hooks.stream().filter(hook -> !HookSite.isIn(classFile, hook)).toList();
    } catch (IOException | RuntimeException | LinkageError unreadable) {
      return List.of();
    }
  }
}
