package dev.usagetelemetry.settings;

import dev.usagetelemetry.profile.ShownText;

/**
 * A setting that cannot be used. The message is one line that names the setting, where it came from
 * and what is wrong; it never repeats the value, which may be a path, an address or a secret. The
 * agent prints it and stays off.
 */
public final class BadSetting extends Exception {

  private static final long serialVersionUID = 1L;

  BadSetting(String setting, String origin, String problem) {
    this("setting " + setting + " in " + origin + " " + problem);
  }

  /**
   * For something that a setting names.
   *
   * @param line the whole message
   */
  public BadSetting(String line) {
    // No stack trace: only the message matters, and premain throws this.
    super(ShownText.printable(line), null, false, false);
  }
}
