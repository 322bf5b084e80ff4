package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The versions of a server that a profile is checked against, each with its name and its classes.
 */
final class Versions {

  private final Map<String, TypeResolver> byName = new LinkedHashMap<>();
  private final List<ClassFiles> classes;

  Versions(Profile profile, Map<String, ClassFiles> classes) {
    this.classes = List.copyOf(classes.values());
    classes.forEach((version, files) -> byName.put(version, new TypeResolver(profile, files)));
  }

  /**
   * Reads the classes of each version from its jars and folders.
   *
   * @throws Command.Failed if a version has no classes
   */
  static Map<String, ClassFiles> read(Map<String, List<Path>> places) throws IOException {
    var read = new LinkedHashMap<String, ClassFiles>();
    for (var version : places.entrySet()) {
      var classes = ClassFiles.in(version.getValue());
      if (classes.isEmpty()) {
        throw new Command.Failed(
            "no class files in "
                + version.getKey()
                + ": name all of the server's jars, or their folder");
      }
      read.put(version.getKey(), classes);
    }
    return read;
  }

  List<ClassFiles> classes() {
    return classes;
  }

  Map<String, TypeResolver> byName() {
    return Collections.unmodifiableMap(byName);
  }

  Collection<TypeResolver> all() {
    return byName.values();
  }

  int size() {
    return byName.size();
  }

  List<String> matching(Predicate<TypeResolver> what) {
    return byName.entrySet().stream()
        .filter(version -> what.test(version.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns why an expression does not resolve, by the name of each version where it does not. */
  Map<String, String> without(Expr expr) {
    var reasons = new LinkedHashMap<String, String>();
    for (var version : byName.entrySet()) {
      if (version.getValue().resolve(expr) instanceof Missing missing) {
        reasons.put(version.getKey(), missing.why());
      }
    }
    return reasons;
  }
}
