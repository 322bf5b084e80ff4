package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A way to write to the server's own log: a logging framework, used only through its API.
 *
 * <p>Not an enum: a start needs only one route, but looking up an enum constant by name loads the
 * types of all its methods.
 */
public interface LogRoute {

  /**
   * The logger's name. Operators can configure it to silence the agent or to redirect its lines.
   */
  String LOGGER = "usage.telemetry";

  /**
   * Prepares the call that writes the text at INFO.
   *
   * @return null if the server does not use this framework, or the agent cannot use it safely
   * @throws ReflectiveOperationException if the framework throws, or is of an unknown version
   */
  @Nullable LogCall line(ServerClasses classes, String text) throws ReflectiveOperationException;

  /**
   * Returns the logging frameworks to try, in order, if nothing is known about the server. Log4j 2
   * precedes the façades, through which it would treat the agent as a separate application. The
   * JDK's logging follows them, since it exists even if nobody reads it.
   */
  static List<LogRoute> all() {
    return List.of(
        new Log4j2Logging(),
        new Slf4jLogging(""),
        new JBossLogging(),
        new JulLogging(),
        new Log4j1Logging());
  }

  /**
   * Returns the routes through a logging framework. Log4j 1 has no name in a profile, and goes with
   * Log4j 2.
   *
   * @param framework the framework as a profile names it, in upper case
   * @param relocatedPackage the package below which the server keeps its copy of SLF4J; empty if it
   *     has not relocated it
   */
  static List<LogRoute> through(String framework, String relocatedPackage) {
    return switch (framework) {
      case "LOG4J2" -> List.of(new Log4j2Logging(), new Log4j1Logging());
      case "SLF4J" ->
          List.of(new Slf4jLogging(relocatedPackage.isEmpty() ? "" : relocatedPackage + "."));
      case "JBOSS" -> List.of(new JBossLogging());
      case "JUL" -> List.of(new JulLogging());
      default -> throw new IllegalArgumentException("no logging framework that we know");
    };
  }
}
