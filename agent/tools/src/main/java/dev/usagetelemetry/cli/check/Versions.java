package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ExprText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The versions of a server that a profile is checked against, each with its name and its classes.
 */
final class Versions {

  private final Map<String, TypeResolver> byName;
  private final List<ClassFiles> classes;

  private Versions(Map<String, TypeResolver> byName, List<ClassFiles> classes) {
    this.classes = classes;
    this.byName = byName;
  }

  static Versions of(Profile profile, Map<String, ClassFiles> classes) {
    var byName = new LinkedHashMap<String, TypeResolver>();
    classes.forEach((version, files) -> byName.put(version, new TypeResolver(profile, files)));
    return new Versions(byName, List.copyOf(classes.values()));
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

  List<String> without(Expr expr) {
    return matching(resolver -> resolver.resolve(expr) instanceof Missing);
  }

  /**
   * Returns why an expression does not resolve in the server's first version, or the expression's
   * own text if it does.
   */
  String why(Expr expr) {
    return why(all().iterator().next(), expr);
  }

  String why(String version, Expr expr) {
    return why(Objects.requireNonNull(byName.get(version)), expr);
  }

  private static String why(TypeResolver resolver, Expr expr) {
    return resolver.resolve(expr) instanceof Missing missing ? missing.why() : ExprText.of(expr);
  }
}
