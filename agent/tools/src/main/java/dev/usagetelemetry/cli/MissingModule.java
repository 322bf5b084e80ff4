package dev.usagetelemetry.cli;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which JDK module a jlink runtime lacks. Such a runtime can name only the missing class,
 * because it does not know the modules that it was built without.
 */
public final class MissingModule {

  /** The modules that the command line and its libraries need beyond java.base, by package. */
  private static final Map<String, String> MODULES =
      Map.of(
          "com.sun.management", "jdk.management",
          "com.sun.net.httpserver", "jdk.httpserver",
          "java.beans", "java.desktop",
          "java.lang.management", "java.management",
          "java.sql", "java.sql",
          "java.util.logging", "java.logging",
          "javax.management", "java.management",
          "javax.xml", "java.xml",
          "org.w3c.dom", "java.xml");

  private MissingModule() {}

  /**
   * Returns a one-line message that names the missing JDK module. Rethrows the failure if no
   * missing module explains it.
   */
  static String message(LinkageError failure) {
    var module = in(failure);
    if (module == null || !isMissing(module)) {
      throw failure;
    }
    return message(module);
  }

  static @Nullable String in(@Nullable Throwable failure) {
    for (var cause = failure; cause != null; cause = cause.getCause()) {
      var text = String.valueOf(cause.getMessage()).replace('/', '.');
      for (var module : MODULES.entrySet()) {
        if (text.contains(module.getKey() + ".")) {
          return module.getValue();
        }
      }
    }
    return null;
  }

  public static boolean isMissing(String module) {
    return ModuleLayer.boot().findModule(module).isEmpty();
  }

  public static String message(String module) {
    return "this Java runtime lacks the module " + module + "; use a full JDK";
  }
}
