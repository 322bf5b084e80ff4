package dev.usagetelemetry.recognize;

import java.util.Collection;
import java.util.List;

/** Tells from the stacks of threads who starts a server. */
public final class Starters {

  /** Code that starts servers without being one. */
  private static final List<String> LAUNCHERS =
      List.of("java.", "jdk.", "sun.", "dev.usagetelemetry.", "org.apache.commons.daemon.");

  private static final List<String> FOUNDATIONS = List.of("org.apache.", "org.eclipse.");

  private Starters() {}

  /**
   * Whether a server that has not started yet is busy with it: a thread is inside one of its hooked
   * classes. Looks only at the threads that have loaded or started a server, since a dump of all
   * threads would pause the host.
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

  /** Whether only the code of its own project has started it, from the main method on. */
  public static boolean isStandalone(Server server) {
    var stack = server.starters();
    // On another thread, the stack does not show who is behind the start.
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

  /** Such as {@code com.hazelcast.} or {@code org.eclipse.jetty.}. */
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
