package dev.usagetelemetry.cli;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the JDK module that a jlink runtime lacks. Such a runtime reports only the missing class:
 * it knows no modules but its own.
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

  /** One line for the user. Throws the failure if it is a bug: any other class is missing. */
  static String message(LinkageError failure) {
    var module = in(failure);
    if (module == null || !isMissing(module)) {
      throw failure;
    }
    return message(module);
  }

  /** The name of the module whose class is missing; null if the class is not from the JDK. */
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

  /** Whether this runtime lacks it. */
  public static boolean isMissing(String module) {
    return ModuleLayer.boot().findModule(module).isEmpty();
  }

  /** One line for the user. */
  public static String message(String module) {
    return "this Java runtime lacks the module " + module + "; use a full JDK";
  }
}
