package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.model.Expr;
import java.util.List;

/**
 * Resolves the types of a profile's expressions that name a class, a properties file or a manifest.
 */
final class ClassPathResolver {

  private final ClassFiles classes;

  ClassPathResolver(ClassFiles classes) {
    this.classes = classes;
  }

  ResolvedType classNamed(String name) {
    return classes.find(name).isPresent() ? Types.of(JavaType.of(name)) : new Missing.NoClass(name);
  }

  ResolvedType classOf(Expr.ClassOf expr) {
    return classNamed(expr.className()) instanceof Missing missing
        ? missing
        : Types.of(new JavaType("java.lang.Class", List.of(JavaType.of(expr.className()))));
  }

  ResolvedType resource(Expr.Resource expr) {
    var file = classes.path().properties(expr.path());
    if (file.isEmpty()) {
      return new Missing.NoFile(expr.path());
    }
    return file.get().containsKey(expr.key())
        ? Types.of(JavaType.STRING)
        : new Missing.NoProperty(expr.path(), expr.key());
  }

  /**
   * Returns the type of {@code manifest(...)}: a string, or {@code Missing} if no jar of {@code
   * owner} or of its subtypes can have that attribute.
   */
  ResolvedType manifest(Expr.Manifest expr, ResolvedType owner) {
    if (!(owner instanceof Types types)) {
      return owner;
    }
    var declaring = types.types().stream().map(ClassPathResolver::withoutClassLiteral).toList();
    return declaring.stream().anyMatch(type -> mayHave(type, expr.key()))
        ? Types.of(JavaType.STRING)
        : new Missing.NoManifestEntry(declaring.get(0), expr.key());
  }

  private static JavaType withoutClassLiteral(JavaType type) {
    return type.name().equals("java.lang.Class") ? type.lastArgument() : type;
  }

  /**
   * Returns whether the jar of this type or of a subtype may have the manifest attribute; true for
   * an unknown type. The actual object may be of a subclass from another jar.
   */
  private boolean mayHave(JavaType type, String entry) {
    return type.isUnknown()
        || classes.path().jarOf(type.name()).mayHave(entry)
        || classes.subtypesOf(type.name()).stream()
            .anyMatch(below -> classes.path().jarOf(below).mayHave(entry));
  }
}
