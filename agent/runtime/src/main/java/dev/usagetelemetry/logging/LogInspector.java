package dev.usagetelemetry.logging;

import java.util.Map;

/**
 * Finds out from a logging framework's configuration whether a person can read a text at INFO.
 *
 * <p>An enabled logger proves nothing, so the text counts as shown only if one output, with every
 * level, filter and layout before it, writes all of it. An output behind anything that the agent
 * does not understand counts as {@link Reach#UNKNOWN} (contributing/decisions/0013).
 *
 * <p>A text in a buffer may never be written, so an inspection flushes each buffered output.
 */
final class LogInspector {

  /**
   * The longest chain of loggers that is followed through façades and bridges. A longer one is
   * taken for a cycle.
   */
  private static final int MAX_DEPTH = 6;

  private final ServerClasses classes;
  private final String text;
  private int depth;

  /** Whether the text was just written, so that an inspection waits for a queue. */
  final boolean isWritten;

  /** How many events each discarding queue had dropped when the text was not yet written. */
  final Map<Object, Long> discardsBefore;

  LogInspector(
      ServerClasses classes, String text, boolean isWritten, Map<Object, Long> discardsBefore) {
    this.discardsBefore = discardsBefore;
    this.classes = classes;
    this.text = text;
    this.isWritten = isWritten;
  }

  Reach of(LogCall line) {
    return of(line.logger(), line.isNamedByProfile());
  }

  /**
   * Returns whether a person can read the log text after a bridge has passed it to another logging
   * framework.
   *
   * @param route the way to write to that framework
   */
  Reach behind(Object bridge, LogRoute route) throws ReflectiveOperationException {
    var line = route.line(classes.seenBy(bridge.getClass()), text);
    return line == null || !line.isEnabled() ? Reach.NOBODY : of(line);
  }

  Reach of(Object logger, boolean isNamedByProfile) {
    depth++;
    try {
      classes.openFrameworkOf(logger);
      if (depth > MAX_DEPTH || !(isNamedByProfile || KnownCode.writesAsItsFramework(logger))) {
        return Reach.UNKNOWN;
      }
      return KnownCode.isA(logger, "java.util.logging.Logger")
          ? JulInspector.of(logger, text, this)
          : new LibraryLoggers(this, text, isNamedByProfile).of(logger);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unknownLayout) {
      return Reach.UNKNOWN;
    } finally {
      depth--;
    }
  }
}
