package dev.usagetelemetry.profile;

/** Thrown if a profile cannot be used. The message is one line that says what is wrong. */
public final class ProfileException extends Exception {

  private final int line;

  /**
   * Creates the exception for a mistake in a profile.
   *
   * @param line the line of the mistake, from 1; 0 if it is unknown
   */
  public ProfileException(int line, String problem) {
    super(ShownText.printable(problem));
    this.line = line;
  }

  public String messageIn(String file) {
    return ShownText.printable(file) + (line == 0 ? ": " : ":" + line + ": ") + getMessage();
  }
}
