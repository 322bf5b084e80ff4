package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Opcodes;

/** Tells a product's own classes from those of its dependencies, by their packages. */
final class Product {

  /** Two parts of a package name, or three below an organization that hosts many projects. */
  private static final Pattern ROOT_PACKAGE =
      Pattern.compile(
          "([^.]+\\.(apache|eclipse|github|gitlab|google)\\.[^.]+\\.|([^.]+\\.){0,2}).*");

  /** Where builds put the copies of libraries that they bundle. */
  private static final Pattern RELOCATED =
      Pattern.compile(
          "(?i).*\\.(shade|shaded|shadow|repackaged|relocated|third_?party|vendor)\\..*");

  private final String root;
  private final ClassFiles classes;

  /**
   * @param className any class of the product
   */
  Product(String className, ClassFiles classes) {
    this.root = ROOT_PACKAGE.matcher(className).replaceFirst("$1");
    this.classes = classes;
  }

  boolean has(String className) {
    return className.startsWith(root)
        && !RELOCATED.matcher(className).matches()
        && classes.classFile(className).isPresent();
  }

  /** The one class that implements an interface; the type itself if it is a class, or has more. */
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
