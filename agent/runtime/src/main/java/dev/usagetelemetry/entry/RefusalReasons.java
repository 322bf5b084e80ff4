package dev.usagetelemetry.entry;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Remembers why copies of the agent stay off in this JVM, in case the command line asks later: the
 * line on standard error may be long gone. The reasons are kept in this package since no other part
 * of the agent runs then. Loaded only if a copy is off, or if the command line asks.
 */
final class RefusalReasons {

  private static final List<String> REASONS = new CopyOnWriteArrayList<>();

  private RefusalReasons() {}

  static void add(String reason) {
    REASONS.add(reason);
  }

  /**
   * Returns the JSON answer for the command line: the state "off" with the first recorded reason
   * why the agent stays off, or the given state if none is recorded.
   */
  static String answer(String state) {
    return REASONS.isEmpty()
        ? "{\"state\": \"" + state + "\"}"
        : "{\"state\": \"off\", \"why\": \"" + escaped(REASONS.get(0)) + "\"}";
  }

  static boolean hasAny() {
    return !REASONS.isEmpty();
  }

  /**
   * Escapes a reason for a JSON string. A reason has no control characters, since it is one line of
   * a log.
   */
  private static String escaped(String reason) {
    return reason.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
