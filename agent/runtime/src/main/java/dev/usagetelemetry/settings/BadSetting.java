package dev.usagetelemetry.settings;

import dev.usagetelemetry.profile.ShownText;

/**
 * A setting that cannot be used. The message is one line that names the setting, where it came from
 * and what is wrong; it never repeats the value, which may be a path, an address or a secret. The
 * agent prints it and stays off.
 */
public final class BadSetting extends Exception {

  private static final long serialVersionUID = 1L;

  private static final String STAYS_OFF = "Usage telemetry stays off: ";
  private static final String SETTING = "setting ";
  private static final String PROFILE = "profile ";

  /** Empty if the problem is in something that a setting names. */
  private final String key;

  private final String problem;

  BadSetting(String key, Origin origin, String problem) {
    this(line(key, origin.exact(), problem), key, problem);
  }

  private BadSetting(String line, String key, String problem) {
    // No stack trace: only the message matters, and premain throws this.
    super(ShownText.printable(line), null, false, false);
    this.key = key;
    this.problem = problem;
  }

  /** For a file that a setting names, wherever it was set. */
  public static BadSetting ofFile(String key, String problem) {
    return new BadSetting(SETTING + key + " names a file that " + problem, "", problem);
  }

  /**
   * For an operator's profile.
   *
   * @param problem begins with the name of the file
   */
  public static BadSetting ofProfile(String problem) {
    return new BadSetting(PROFILE + problem, "", problem);
  }

  /**
   * The message for a caller that has passed the setting on from somewhere else, such as an option.
   */
  public String messageIn(String source) {
    return key.isEmpty()
        ? String.valueOf(getMessage())
        : ShownText.printable(line(key, source, problem));
  }

  /** What the agent prints for it. */
  public String printedLine() {
    return STAYS_OFF + getMessage();
  }

  /** Whether a line of a JVM's output is a {@link #printedLine}. */
  public static boolean isPrintedLine(String line) {
    return line.startsWith(STAYS_OFF + SETTING) || line.startsWith(STAYS_OFF + PROFILE);
  }

  private static String line(String key, String source, String problem) {
    return SETTING + key + " in " + source + " " + problem;
  }
}
