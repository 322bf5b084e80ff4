package dev.usagetelemetry.entry;

import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Remembers why copies of the agent stay off, in case the command line asks when the line on
 * standard error is long gone. It is in this package since no other part of the agent runs then.
 */
final class RefusalReasons {

  private static final CopyOnWriteArrayList<String> REASONS = new CopyOnWriteArrayList<>();

  private RefusalReasons() {}

  static void add(String reason) {
    REASONS.addIfAbsent(reason);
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
   * Escapes backslashes and quotes for a JSON string. That is enough, since a reason is one log
   * line without control characters.
   */
  private static String escaped(String reason) {
    return reason.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
