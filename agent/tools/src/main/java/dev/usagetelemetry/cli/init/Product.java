package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Opcodes;

/** Distinguishes a product's own classes from those of its dependencies, by their root package. */
final class Product {

  /**
   * Captures the root package of a class with its final dot: the first two segments, or three for
   * an organization with many projects, such as {@code org.apache}.
   */
  private static final Pattern ROOT_PACKAGE =
      Pattern.compile(
          "([^.]+\\.(apache|eclipse|github|gitlab|google)\\.[^.]+\\.|([^.]+\\.){0,2}).*");

  /** Matches the packages into which builds relocate bundled libraries. */
  private static final Pattern RELOCATED =
      Pattern.compile(
          "(?i).*\\.(shade|shaded|shadow|repackaged|relocated|third_?party|vendor)\\..*");

  private final String root;
  private final ClassFiles classes;

  Product(String className, ClassFiles classes) {
    this.root = ROOT_PACKAGE.matcher(className).replaceFirst("$1");
    this.classes = classes;
  }

  boolean has(String className) {
    return className.startsWith(root)
        && !RELOCATED.matcher(className).matches()
        && classes.classFile(className).isPresent();
  }

  /**
   * Returns an interface's only concrete implementation. Returns the type itself if it is a class,
   * or has no or several implementations.
   */
  static ClassShape onlyImplementationOf(ClassShape type, ClassFiles classes) {
    if (!type.isInterface()) {
      return type;
    }
    var implementations =
        classes.subtypesOf(type.name()).stream()
            .filter(
                name ->
                    classes.code(name).filter(code -> !code.is(Opcodes.ACC_ABSTRACT)).isPresent())
            .toList();
    return implementations.size() == 1 ? classes.find(implementations.get(0)).orElse(type) : type;
  }
}
