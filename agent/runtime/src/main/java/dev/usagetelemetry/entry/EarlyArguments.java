package dev.usagetelemetry.entry;

/**
 * Checks whether the agent's arguments may change what counts as a server, as {@code profiles}
 * does. It looks only at their keys, since a JVM that is not a server never needs the values.
 */
final class EarlyArguments {

  private EarlyArguments() {}

  /**
   * Returns whether the arguments set {@code profiles}, {@code product} or {@code config}, which
   * change what counts as a server, or have an unknown key, which may be a typo of these.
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
