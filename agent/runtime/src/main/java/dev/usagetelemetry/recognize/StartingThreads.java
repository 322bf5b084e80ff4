package dev.usagetelemetry.recognize;

import java.util.Collection;

/** Finds out from thread stacks whether a server is starting. */
final class StartingThreads {

  private StartingThreads() {}

  /**
   * Returns whether a server that has not started yet is starting: a thread is inside one of its
   * hooked classes. Only the threads that have loaded or started a server are inspected, since a
   * full thread dump would pause the host application.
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
}
