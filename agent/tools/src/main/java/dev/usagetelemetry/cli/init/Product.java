package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.Jar;
import dev.usagetelemetry.profile.SharedCode;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Distinguishes a product's own classes from those of its dependencies. */
final class Product {

  /** Matches the organizations whose projects each have a package below the organization's. */
  private static final String UMBRELLA =
      "apache|eclipse|github|gitlab|google|springframework(\\.cloud)?";

  private static final Pattern ROOT_PACKAGE =
      Pattern.compile("([^.]+\\.(" + UMBRELLA + ")\\.[^.]+\\.|([^.]+\\.){0,2}).*");

  /** Matches the packages into which builds relocate bundled libraries. */
  private static final Pattern RELOCATED =
      Pattern.compile("\\.(shaded?|shadow|repackaged|relocated|third_?party|vendor|org|com)\\.");

  /** Matches the proxies and factories that frameworks generate, but not their settings classes. */
  private static final Pattern GENERATED = Pattern.compile("_[A-Z][^.]*$|\\.\\$|\\$\\$(?!CMImpl)");

  private final String root;
  private final Jar jar;
  private final ClassFiles classes;

  Product(String className, ClassFiles classes) {
    this.root = rootPackageOf(behindLauncher(className, classes));
    this.jar = classes.path().jarOf(className);
    this.classes = classes;
  }

  /** Returns a class's root package with its final dot, which is usually the first two segments. */
  static String rootPackageOf(String className) {
    return ROOT_PACKAGE.matcher(className).replaceFirst("$1");
  }

  /**
   * Returns the class to which a launcher forwards, if a shaded jar has put that launcher beside
   * its relocated libraries. Returns any other class itself.
   */
  private static String behindLauncher(String className, ClassFiles classes) {
    var home = packageOf(className);
    var isAmongLibraries =
        !home.isEmpty() && classes.names().stream().anyMatch(it -> it.startsWith(home + "org."));
    return classes.mentionedBy(className).stream()
        .filter(it -> isAmongLibraries && classes.has(it) && !SharedCode.includes(it))
        .min(Comparator.comparing(it -> it.equals(className)))
        .orElse(className);
  }

  static String packageOf(String className) {
    return className.replaceFirst("[^.]*$", "");
  }

  boolean has(String className) {
    // Spring Boot nests the libraries as jars, so the outer jar has only the application's classes.
    if (jar.entry("Spring-Boot-Classes").isPresent()
        && classes.path().jarOf(className).equals(jar)) {
      return !SharedCode.includes(className);
    }
    return (root.isEmpty() ? !className.contains(".") : className.startsWith(root))
        && !RELOCATED.matcher(className).find(root.isEmpty() ? 0 : root.length() - 1)
        && classes.has(className);
  }

  /**
   * Returns the classes that are released with the product. A jar with another version is a
   * library, even if the same vendor has made it.
   */
  List<String> releasedClasses() {
    return classes.names().stream()
        .filter(this::has)
        .filter(name -> isReleased(name) && !GENERATED.matcher(name).find())
        .sorted()
        .toList();
  }

  private boolean isReleased(String className) {
    var release = classes.path().jarOf(className).release();
    return release.isEmpty() || jar.release().isEmpty() || release.equals(jar.release());
  }

  /** Returns an interface's implementation if it has exactly one, and otherwise the type itself. */
  static ClassShape onlyImplementationOf(ClassShape type, ClassFiles classes) {
    var subtypes = type.isInterface() ? classes.subtypesOf(type.name()) : Set.<String>of();
    var concrete = subtypes.stream().filter(classes::isConcrete).toList();
    return concrete.size() == 1 ? classes.find(concrete.get(0)).orElse(type) : type;
  }
}
