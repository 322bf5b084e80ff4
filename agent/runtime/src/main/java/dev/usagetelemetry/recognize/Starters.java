package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.JvmClasses;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out from the stack of its start which code has started a server. */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class Starters {

  /**
   * The packages that may be on a starting server's stack without showing that an application
   * embeds it: the JDK, this agent and Commons Daemon.
   */
  private static final List<String> LAUNCHERS =
      List.of("java.", "jdk.", "sun.", "dev.usagetelemetry.", "org.apache.commons.daemon.");

  private static final List<String> FOUNDATIONS = List.of("org.apache.", "org.eclipse.");

  private Starters() {}

  /**
   * Returns whether only code of the server's own project has started it, from the main method on,
   * so that it is not embedded in an application.
   */
  public static boolean isStandalone(Server server) {
    var stack = server.starters();
    // The stack is unknown, or its outermost frame is the JDK's, as on any thread but main. It then
    // does not show which code started the server.
    if (stack.isEmpty() || stack.get(stack.size() - 1).startsWith("java.")) {
      return false;
    }
    var project = "";
    for (var name : stack) {
      if (prefixOf(name, LAUNCHERS).isEmpty()) {
        project = project.isEmpty() ? projectOf(name) : project;
        if (!name.startsWith(project)) {
          return false;
        }
      }
    }
    return !project.isEmpty();
  }

  /**
   * Returns the class loader that a launcher has made for a server; null if there is none. Most
   * launchers make it the context class loader. Otherwise it is the loader of the outermost class
   * on the starting stack that is not from the class path.
   */
  public static @Nullable ClassLoader launchedLoader(Server server, JvmClasses jvm) {
    var system = ClassLoader.getSystemClassLoader();
    var ofThread = server.startingLoader();
    if (ofThread != null && ofThread != system) {
      return ofThread;
    }
    ClassLoader launched = null;
    var outermost = -1;
    for (var type : jvm.loaded()) {
      var loader = type.getClassLoader();
      var depth =
          loader == null || loader == system ? -1 : server.starters().indexOf(type.getName());
      if (depth > outermost && prefixOf(type.getName(), LAUNCHERS).isEmpty()) {
        outermost = depth;
        launched = loader;
      }
    }
    return launched;
  }

  /**
   * Returns the package prefix of a class's project, such as {@code com.hazelcast.} or {@code
   * org.eclipse.jetty.}.
   */
  static String projectOf(String className) {
    var from = Math.max(prefixOf(className, FOUNDATIONS).length(), className.indexOf('.') + 1);
    var end = className.indexOf('.', from);
    return end < 0 ? className : className.substring(0, end + 1);
  }

  private static String prefixOf(String name, List<String> prefixes) {
    for (var prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return prefix;
      }
    }
    return "";
  }
}
