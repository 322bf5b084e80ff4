package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.profile.ShownText;

/**
 * A setting that cannot be used. The message is one line that names the setting, where it came from
 * and what is wrong; it never repeats the value, which may be a path, an address or a secret. The
 * agent prints it and stays off.
 */
public final class BadSetting extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient LogText line;

  /** The key of the bad setting; empty if the problem is in a file that a setting names. */
  private final String key;

  private final String problem;

  BadSetting(String key, Origin origin, String problem) {
    this(printable(LogLine.BAD_SETTING, key, origin.exact(), problem), key, problem);
  }

  private BadSetting(LogText line, String key, String problem) {
    // No stack trace: only the message matters, and premain throws this.
    super(line.body(), null, false, false);
    this.line = line;
    this.key = key;
    this.problem = problem;
  }

  /** Creates the exception for an unusable file that a setting names, whichever source set it. */
  public static BadSetting ofFile(String key, String problem) {
    return new BadSetting(printable(LogLine.BAD_FILE, key, problem), "", problem);
  }

  /**
   * Creates the exception for an operator's profile that cannot be used.
   *
   * @param problem begins with the name of the file
   */
  public static BadSetting ofProfile(String problem) {
    return new BadSetting(printable(LogLine.BAD_PROFILE, problem), "", problem);
  }

  /**
   * Returns the error message with {@code source}, such as a command-line option, named as the
   * setting's origin. A message about a file's content is returned unchanged.
   */
  public String messageIn(String source) {
    return (key.isEmpty() ? line : printable(LogLine.BAD_SETTING, key, source, problem)).body();
  }

  public LogText line() {
    return line;
  }

  /** Returns whether a line of a JVM's output reports a bad setting or a bad profile. */
  public static boolean isPrintedLine(String output) {
    return LogLine.BAD_SETTING.begins(output) || LogLine.BAD_PROFILE.begins(output);
  }

  /** Fills a log line with untrusted values, after making them safe to print. */
  static LogText printable(LogLine line, String... values) {
    var shown = new String[values.length];
    for (var i = 0; i < values.length; i++) {
      shown[i] = ShownText.printable(values[i]);
    }
    return line.with(shown);
  }
}
