package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Writes the agent's texts to the server's own log and, if necessary or configured, to standard
 * error. By default each text appears once in the log and once on the console.
 *
 * <p>A message may be sent only if this class reports that it and the disclosure were shown, which
 * takes an output that is known to have written the whole text.
 */
public final class TelemetryLog {

  private final Output server;
  private final Output standardError;
  private final ConsoleMode mode;
  private final boolean serverReachesConsole;
  private boolean hasNamedLogger;
  private boolean isConsoleInDoubt;
  private volatile @Nullable Reach missedDisclosure;

  /**
   * Creates the log of one server.
   *
   * @param standardError the process's standard error, even if the server redirects {@code
   *     System.err}
   * @param mode when a text that is in the server's log also goes to standard error
   * @param serverReachesConsole whether the server logs to the console by default, so that an
   *     unknown output is taken for that console
   */
  public TelemetryLog(
      Output server, Output standardError, ConsoleMode mode, boolean serverReachesConsole) {
    this.server = server;
    this.standardError = standardError;
    this.mode = mode;
    this.serverReachesConsole = serverReachesConsole;
  }

  /**
   * Writes the disclosure. Never throws.
   *
   * @return whether the text went where a person can read it; false if in doubt
   */
  public boolean disclose(String text) {
    var inServerLog = server.write(harmless(text));
    var reach = copyToStandardError(text, inServerLog);
    missedDisclosure = reach.isShown() && !inServerLog.isShown() ? inServerLog : null;
    isConsoleInDoubt = reach == Reach.CONSOLE_OR_NULL_DEVICE;
    return reach.isShown();
  }

  /** Returns whether the last disclosure reached only a console that may be the null device. */
  public boolean isConsoleInDoubt() {
    return isConsoleInDoubt;
  }

  /**
   * If only the copy on standard error has shown the disclosure, returns how far the disclosure got
   * in the server's log. Returns null otherwise. Any thread may call this.
   */
  public @Nullable Reach missedDisclosure() {
    return missedDisclosure;
  }

  /** Writes a message or a status line, and returns whether it went where a person can read it. */
  public boolean info(LogText line) {
    var text = line.toString();
    return copyToStandardError(text, server.write(harmless(text))).isShown();
  }

  /** Some start scripts, such as WildFly's, treat "WARNING" on the console as a failed start. */
  private static String harmless(String text) {
    return text.replace("WARNING", "Warning");
  }

  /** Writes a copy if one is needed, and returns where a person can read the text after that. */
  private Reach copyToStandardError(String text, Reach inServerLog) {
    if (inServerLog == Reach.CONSOLE_OR_NULL_DEVICE && standardError.expected() == inServerLog) {
      // The server's log went to a standard stream that may be the null device. Standard error may
      // be too, so print no second copy, and report the text as not shown.
      return inServerLog;
    }
    boolean wantsConsole =
        !inServerLog.isShown()
            || mode == ConsoleMode.ALWAYS
            || (mode == ConsoleMode.AUTO && !isOnConsole(inServerLog));
    var onStandardError = wantsConsole ? standardError.write(harmless(text)) : Reach.NOBODY;
    if (onStandardError.isShown() && inServerLog == Reach.LOGGER_OFF && !hasNamedLogger) {
      hasNamedLogger =
          standardError.write(LogLine.LOGGER_OFF.with(LogRoute.LOGGER).toString()).isShown();
    }
    return onStandardError.or(inServerLog);
  }

  /**
   * Returns whether the server's log has put the text on the console. An unknown output beside a
   * log file counts as the console if the product logs there by default.
   */
  private boolean isOnConsole(Reach inServerLog) {
    return inServerLog.isOnConsole()
        || (inServerLog == Reach.LOG_AND_UNKNOWN && serverReachesConsole);
  }
}
