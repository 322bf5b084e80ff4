package dev.usagetelemetry.entry;

/**
 * Checks whether the agent's arguments change what counts as a server. It looks only at their keys,
 * since a JVM that is not a server never needs the values. Loaded only if there are arguments.
 */
final class EarlyArguments {

  private EarlyArguments() {}

  /**
   * Returns whether the arguments contain {@code profiles}, {@code product} or {@code config},
   * which change what counts as a server. An unknown key also counts, since it may be a typo of one
   * of the three.
   */
  static boolean haveServerSetting(String arguments) {
    int from = 0;
    while (from < arguments.length()) {
      int comma = arguments.indexOf(',', from);
      int to = comma < 0 ? arguments.length() : comma;
      if (!canWait(arguments.substring(from, to))) {
        return true;
      }
      from = to + 1;
    }
    return false;
  }

  private static boolean canWait(String piece) {
    String key = piece.substring(0, Math.max(piece.indexOf('='), 0)).trim();
    boolean definesServer = key.equals("profiles") || key.equals("product") || key.equals("config");
    return Dormant.SETTINGS.contains(key) ? !definesServer : piece.trim().isEmpty();
  }
}
