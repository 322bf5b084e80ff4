package dev.usagetelemetry.logging;

import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from a logging framework's configuration how far one text at INFO gets.
 *
 * <p>An enabled logger proves nothing. So the agent follows the text as the framework would, and it
 * counts as shown only if one output, with every level, filter and layout in front of it, writes
 * all of it. Whatever is not understood on the way makes that way {@link Reach#UNKNOWN} (decision
 * 0013). This class finds the framework behind a logger; each framework has its own inspector.
 */
final class LogInspector {

  /** A façade holds a logger, whose handler may lead to another façade. More is a cycle. */
  private static final int DEEPEST = 6;

  private final ServerClasses classes;
  private final String text;
  private int depth;

  LogInspector(ServerClasses classes, String text) {
    this.classes = classes;
    this.text = text;
  }

  /** How far the line gets, whatever framework or façade its logger belongs to. */
  Reach of(LogLine line) {
    return of(line.logger(), line.isNamedByProfile());
  }

  /**
   * How far the text gets behind a bridge, which is no output itself.
   *
   * @param route to the framework that the bridge leads to
   */
  Reach behind(Object bridge, LogRoute route) throws ReflectiveOperationException {
    var line = route.line(classes.seenBy(bridge.getClass()), text);
    return line == null ? Reach.NOBODY : of(line);
  }

  private Reach of(Object logger, boolean isNamedByProfile) {
    depth++;
    try {
      classes.openFrameworkOf(logger);
      return depth > DEEPEST || !(isNamedByProfile || KnownCode.writesAsItsFramework(logger))
          ? Reach.UNKNOWN
          : ofFramework(logger, isNamedByProfile);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError notAsWeKnowIt) {
      return Reach.UNKNOWN;
    } finally {
      depth--;
    }
  }

  private Reach ofFramework(Object logger, boolean isNamedByProfile)
      throws ReflectiveOperationException {
    if (Reflected.isA(logger, "java.util.logging.Logger")) {
      return JulInspector.of(logger, text, this);
    } else if (Reflected.isA(logger, "ch.qos.logback.classic.Logger")) {
      return new LogbackInspector(logger, text).reach();
    } else if (Reflected.isA(logger, "log4j.core.Logger")) {
      return new Log4j2Inspector(logger, text).reach();
    } else if (Reflected.isA(logger, "org.apache.log4j.Category")) {
      return new Log4j1Inspector(logger, text).reach();
    } else if (Reflected.isA(logger, "org.slf4j.simple.SimpleLogger")
        || Reflected.isA(logger, "org.slf4j.impl.SimpleLogger")) {
      return Reflected.isTrue(logger, "isInfoEnabled") ? ofSimple(logger) : Reach.NOBODY;
    } else if (Reflected.isA(logger, "org.eclipse.jetty.logging.JettyLogger")) {
      return Reflected.isTrue(logger, "isInfoEnabled") ? ofJetty(logger) : Reach.NOBODY;
    }
    return ofWrapped(logger, isNamedByProfile);
  }

  /** SLF4J's simple logger has one stream, and neither filters nor a layout. */
  private static Reach ofSimple(Object logger) throws ReflectiveOperationException {
    var choice = Reflected.field(Reflected.field(logger, "CONFIG_PARAMS"), "outputChoice");
    var kept = Reflected.fieldOrNull(choice, "targetPrintStream");
    if (kept != null) {
      return StreamInspector.of(kept);
    }
    return Reflected.field(choice, "outputChoiceType").toString().equals("SYS_OUT")
        ? StreamInspector.ofSystemOut()
        : StreamInspector.of(System.err);
  }

  /** Jetty's loggers share one appender, which writes to standard error unless it has a stream. */
  private static Reach ofJetty(Object logger) throws ReflectiveOperationException {
    var appender = Reflected.call(logger, "getAppender");
    if (appender == null
        || !Reflected.isA(appender, "org.eclipse.jetty.logging.StdErrAppender")
        || !KnownCode.writesAsItsFramework(appender)) {
      return Reach.UNKNOWN;
    }
    var stream = Reflected.fieldOrNull(appender, "stream");
    return StreamInspector.of(stream == null ? System.err : stream);
  }

  /** A façade's logger holds the framework's. Of several, any may be the one that it uses. */
  private Reach ofWrapped(Object logger, boolean isNamedByProfile) throws IllegalAccessException {
    @Nullable Reach all = null;
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && isLogger(field.getType())
            && field.trySetAccessible()) {
          var inner = field.get(logger);
          if (inner != null && inner != logger) {
            var reach = of(inner, isNamedByProfile);
            all = all == null ? reach : agreed(all, reach);
          }
        }
      }
    }
    return all == null ? Reach.UNKNOWN : all;
  }

  /** If only one of two loggers is silent, the text is still worth writing. */
  private static Reach agreed(Reach one, Reach other) {
    return one == other ? one : one.and(other).or(Reach.UNKNOWN);
  }

  /** By its name, which is {@code Logger} or {@code Log} in every framework and façade. */
  private static boolean isLogger(Class<?> type) {
    return type.getSimpleName().endsWith("Logger") || type.getSimpleName().endsWith("Log");
  }
}
