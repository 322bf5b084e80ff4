package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;

/**
 * Writes the agent's texts to the server's own log and, if necessary or configured, to standard
 * error. By default each text appears once in the log and once on the console.
 *
 * <p>Only this class says whether the disclosure or a message was shown, and a message may be sent
 * only if it was. The server's log counts if an output that the agent understands writes all of the
 * text ({@link LogInspector}), and standard error if the system has taken every byte ({@link
 * StandardError}).
 */
public final class TelemetryLog {

  private final Output server;
  private final Output standardError;
  private final ConsoleMode mode;
  private final boolean serverReachesConsole;
  private boolean hasNamedLogger;

  /**
   * Creates the log of one server.
   *
   * @param standardError the process's standard error, even if the server redirects {@code
   *     System.err}
   * @param mode what also goes to standard error; texts that the log has not taken always do
   * @param serverReachesConsole whether the server's stock configuration writes its log to the
   *     console, so that an output that the agent does not understand is taken for that console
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
    return write(text);
  }

  /** Writes a message or a status line, and returns whether it went where a person can read it. */
  public boolean info(LogText text) {
    return write(text.toString());
  }

  private boolean write(String text) {
    // Some start scripts, such as WildFly's, treat this word on the console as a failed start.
    String harmless = text.replace("WARNING", "Warning");
    var inServerLog = server.write(harmless);
    if (inServerLog == Reach.CONSOLE_OR_NULL_DEVICE && standardError.expected() == inServerLog) {
      // The server's log went to a standard stream that may be the null device. So may standard
      // error, so a second copy there would prove nothing.
      return false;
    }
    boolean wantsConsole =
        !inServerLog.isShown()
            || mode == ConsoleMode.ALWAYS
            || (mode == ConsoleMode.AUTO && !isOnConsole(inServerLog));
    var isOnStandardError = wantsConsole && standardError.write(harmless).isShown();
    if (isOnStandardError && inServerLog == Reach.LOGGER_OFF && !hasNamedLogger) {
      hasNamedLogger =
          standardError.write(LogLine.LOGGER_OFF.with(LogRoute.LOGGER).toString()).isShown();
    }
    return isOnStandardError || inServerLog.isShown();
  }

  /**
   * Returns whether the server's log has put the text on the console. If a log file has the text
   * and another output is not understood, the profile decides: it says whether the product logs to
   * the console by default.
   */
  private boolean isOnConsole(Reach inServerLog) {
    return inServerLog == Reach.CONSOLE
        || (inServerLog == Reach.LOG_AND_UNKNOWN && serverReachesConsole);
  }
}
