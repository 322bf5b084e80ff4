package dev.usagetelemetry.recognize;

import java.util.Collection;
import java.util.List;

/** Finds out from thread stacks whether a server is starting, and which code has started it. */
public final class Starters {

  /** The packages of code that starts servers without being a server. */
  private static final List<String> LAUNCHERS =
      List.of("java.", "jdk.", "sun.", "dev.usagetelemetry.", "org.apache.commons.daemon.");

  private static final List<String> FOUNDATIONS = List.of("org.apache.", "org.eclipse.");

  private Starters() {}

  /**
   * Returns whether a server that has not started yet is starting: a thread is inside one of its
   * hooked classes. Inspects only the threads that have loaded or started a server, since a dump of
   * all threads would pause the host application.
   */
  static boolean isStarting(Server server, Collection<Server> all) {
    if (server.hasEverStarted() || server.cannotDetectStart()) {
      return false;
    }
    for (var each : all) {
      for (var thread : each.threads()) {
        if (isInside(server, thread.getStackTrace())) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isInside(Server server, StackTraceElement[] stack) {
    for (var hook : server.hooks()) {
      for (var frame : stack) {
        if (Server.isOfThisProduct(hook) && frame.getClassName().equals(hook.className())) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether only code of the server's own project has started it, from the main method on,
   * so that it is not embedded in an application.
   */
  public static boolean isStandalone(Server server) {
    var stack = server.starters();
    // Not standalone if the stack is empty or begins in the JDK: the server was not started on the
    // main thread, so the stack does not show which code caused it.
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
