package dev.usagetelemetry.start;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.recognize.Server;

/**
 * Decides which captured objects are passed to {@code capture.Retention}, which keeps them alive
 * (contributing/decisions/0043).
 */
final class RetentionRule {

  private RetentionRule() {}

  /**
   * Returns whether to hold an object for a profile of a vendor or an operator. That is each single
   * object, and a started server in a set that an {@code until} hook takes it out of.
   */
  static boolean holdsForOwnProfile(Hook hook, Server server, Object taken) {
    return hook.effect() == Effect.KEEP_ALL
        ? hook.meaning() == Meaning.STARTED && seesStopOf(taken, hook, server)
        : hook.meaning() != Meaning.STOPPING;
  }

  /**
   * Returns whether a hook is in place that signals the stop of this very object. Always false for
   * an object of the JDK: the garbage collector closes a socket that the program has dropped.
   */
  static boolean seesStopOf(Object started, Hook start, Server server) {
    if (started.getClass().getClassLoader() == null) {
      return false;
    }
    for (var hook : server.placedHooks()) {
      var seesIt =
          start.effect() == Effect.KEEP_ALL
              ? removes(hook, started, start.slot())
              : stops(hook, started, start.slot());
      if (seesIt) {
        return true;
      }
    }
    return false;
  }

  private static boolean removes(Hook hook, Object started, String slot) {
    var taken = hook.valueToCapture();
    var takesThis = taken.argument() == Hook.Taken.THIS && taken.fields().isEmpty();
    return hook.effect() == Effect.DROP
        && hook.slot().equals(slot)
        && (!takesThis || isInClassOf(started, hook));
  }

  private static boolean stops(Hook hook, Object started, String slot) {
    var condition = hook.condition();
    return hook.meaning() == Meaning.STOPPING
        && (isInClassOf(started, hook)
            || (condition != null
                && condition.kind() == Hook.Condition.Kind.CAPTURED
                && condition.operand().equals(slot)));
  }

  private static boolean isInClassOf(Object object, Hook hook) {
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(hook.className())) {
        return true;
      }
    }
    return false;
  }
}
