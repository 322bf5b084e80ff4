package dev.usagetelemetry.model;

/**
 * A {@link LogLine} with its placeholders filled. Only that enum creates instances, so no line goes
 * undocumented.
 */
public final class LogText {

  private final String prefix;
  private final String body;
  private final String suffix;

  LogText(String prefix, String body, String suffix) {
    this.prefix = prefix;
    this.body = body;
    this.suffix = suffix;
  }

  /**
   * Returns the line without its prefix, such as "Usage telemetry: ", and its suffix, for use in
   * another sentence.
   */
  public String body() {
    return body;
  }

  public LogText followedBy(String more) {
    return new LogText(prefix, body, suffix + more);
  }

  /** Prints this line on {@code System.err}, for when the server's log is not available. */
  public void print() {
    System.err.println(this);
  }

  @Override
  public String toString() {
    return prefix + body + suffix;
  }
}
