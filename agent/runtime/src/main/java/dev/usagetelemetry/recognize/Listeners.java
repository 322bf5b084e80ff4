package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import java.util.ArrayList;
import java.util.List;

/** Answers questions about the objects that have signaled a server's start, such as its sockets. */
final class Listeners {

  private Listeners() {}

  /**
   * Returns whether the server has signaled a start and, if that hook keeps a set of objects such
   * as listening sockets, the set is not empty. Always true for a labeled service without a port.
   */
  static boolean stillServes(Server server) {
    for (var hook : server.capturesAt(Server.Stage.FIRED)) {
      if (hook.meaning() == Hook.Meaning.STARTED
          && (hook.effect() != Hook.Effect.KEEP_ALL
              || !server.captured().all(hook.slot()).isEmpty())) {
        return true;
      }
    }
    return server.isWorker();
  }

  /** Returns the objects in the sets whose hooks signal the start, such as the open sockets. */
  static List<Object> of(Server server) {
    var listeners = new ArrayList<Object>();
    for (var hook : server.capturesAt(Server.Stage.FIRED)) {
      if (hook.meaning() == Hook.Meaning.STARTED) {
        listeners.addAll(server.captured().all(hook.slot()));
      }
    }
    return listeners;
  }

  /** Returns whether a server socket of the JDK has signaled the start, and nothing else has. */
  static boolean haveStarted(Server server) {
    var hasListened = false;
    for (var hook : server.capturesAt(Server.Stage.FIRED)) {
      if (hook.meaning() == Hook.Meaning.STARTED) {
        if (!hook.className().startsWith("java.") && !hook.className().startsWith("sun.")) {
          return false;
        }
        hasListened = true;
      }
    }
    return hasListened;
  }
}
