package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.profile.ShownText;

/**
 * A setting that cannot be used, which keeps the agent off. The one-line message names the setting
 * and what is wrong. It never quotes a value that may be a path, an address or a secret.
 */
public final class BadSetting extends Exception {

  private final transient LogText line;

  /**
   * The key of the bad setting; empty if {@link #ofFile} or {@link #ofProfile} created this
   * exception.
   */
  private final String key;

  private final String problem;

  /** The source of the bad setting, without a file's name. */
  private final String place;

  BadSetting(String key, Origin origin, String problem) {
    this(
        printable(LogLine.BAD_SETTING, key, origin.exact(), problem), key, origin.brief(), problem);
  }

  private BadSetting(LogText line, String key, String place, String problem) {
    // No stack trace: only the message matters, and premain throws this.
    super(line.body(), null, false, false);
    this.line = line;
    this.key = key;
    this.place = place;
    this.problem = problem;
  }

  /** Creates the exception for an unusable file that a setting names. */
  public static BadSetting ofFile(String key, String problem) {
    return new BadSetting(printable(LogLine.BAD_FILE, key, problem), "", "", problem);
  }

  /**
   * Creates the exception for an operator's profile that cannot be used.
   *
   * @param problem begins with the name of the file
   */
  public static BadSetting ofProfile(String problem) {
    return new BadSetting(printable(LogLine.BAD_PROFILE, problem), "", "", problem);
  }

  /**
   * Returns the error message with {@code source}, such as a command-line option, named as the
   * setting's origin. A message that names no origin is returned unchanged.
   */
  public String messageIn(String source) {
    return (key.isEmpty() ? line : printable(LogLine.BAD_SETTING, key, source, problem)).body();
  }

  /** Returns the error message without the path of the file that has the setting. */
  public String messageWithoutPath() {
    return messageIn(place);
  }

  public LogText line() {
    return line;
  }

  /** Returns whether a line of a JVM's output reports a bad setting or a bad profile. */
  public static boolean isPrintedLine(String output) {
    return LogLine.BAD_SETTING.begins(output) || LogLine.BAD_PROFILE.begins(output);
  }

  static LogText printable(LogLine line, String... values) {
    var shown = new String[values.length];
    for (var i = 0; i < values.length; i++) {
      shown[i] = ShownText.printable(values[i]);
    }
    return line.with(shown);
  }
}
