package dev.usagetelemetry.model;

/** A {@link LogLine} with its values. Only that enum creates one, so no line goes undocumented. */
public final class LogText {

  private final String prefix;
  private final String body;
  private final String suffix;

  LogText(String prefix, String body, String suffix) {
    this.prefix = prefix;
    this.body = body;
    this.suffix = suffix;
  }

  /** Without words such as "Usage telemetry: ", for use in another sentence. */
  public String body() {
    return body;
  }

  /** The same with a message or a hint at its end. */
  public LogText followedBy(String more) {
    return new LogText(prefix, body, suffix + more);
  }

  /** Prints it on {@code System.err}, for as long as there is no server log. */
  public void print() {
    System.err.println(this);
  }

  /** The whole text, without a final line end. */
  @Override
  public String toString() {
    return prefix + body + suffix;
  }
}
