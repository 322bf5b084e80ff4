package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out whether a person can read a text that is logged through Log4j 1 or reload4j. */
final class Log4j1Inspector extends AppenderInspector {

  /**
   * Deterministic filters without side effects, which the agent can safely call with a trial event.
   */
  private static final List<String> KNOWN_FILTERS =
      List.of(
          "org.apache.log4j.varia.DenyAllFilter",
          "org.apache.log4j.varia.LevelMatchFilter",
          "org.apache.log4j.varia.LevelRangeFilter",
          "org.apache.log4j.varia.StringMatchFilter");

  private final String text;
  private final Object event;

  Log4j1Inspector(Object logger, String text) throws ReflectiveOperationException {
    super(logger, "getAdditivity", "getAllAppenders");
    this.text = text;
    var library = logger.getClass().getClassLoader();
    var category = Class.forName("org.apache.log4j.Category", false, library);
    var priority = Class.forName("org.apache.log4j.Priority", false, library);
    var level = Class.forName("org.apache.log4j.Level", false, library);
    this.event =
        Class.forName("org.apache.log4j.spi.LoggingEvent", false, library)
            .getConstructor(String.class, category, priority, Object.class, Throwable.class)
            .newInstance(category.getName(), logger, level.getField("INFO").get(null), text, null);
  }

  @Override
  Reach ofLogger(Object logger) throws ReflectiveOperationException {
    return Reflected.isTrue(logger, "isInfoEnabled") ? Reach.UNHINDERED : Reach.NOBODY;
  }

  @Override
  Reach ofFilters(Object appender) throws ReflectiveOperationException {
    if (Boolean.TRUE.equals(Reflected.fieldOrNull(appender, "closed"))
        || !Boolean.TRUE.equals(
            Reflected.call(appender, "isAsSevereAsThreshold", Reflected.get(event, "getLevel")))) {
      return Reach.NOBODY;
    }
    for (@Nullable Object filter = Reflected.call(appender, "getFilter");
        filter != null;
        filter = Reflected.call(filter, "getNext")) {
      if (!KnownCode.isOneOf(filter, KNOWN_FILTERS)) {
        return Reach.UNKNOWN;
      } else if (Reflected.call(filter, "decide", event) instanceof Integer decision
          && decision != 0) {
        return decision < 0 ? Reach.NOBODY : Reach.UNHINDERED;
      }
    }
    return Reach.UNHINDERED;
  }

  @Override
  Reach ofOutput(Object appender) throws ReflectiveOperationException {
    if (KnownCode.isA(appender, "org.apache.log4j.AsyncAppender")) {
      return ofQueue(appender);
    } else if (!KnownCode.isA(appender, "org.apache.log4j.WriterAppender")) {
      return Reach.UNKNOWN;
    }
    var isFlushed = Reflected.isTrue(appender, "getImmediateFlush") || tryFlush(appender);
    // Format under the appender's lock, as the appender itself does: its layout reuses one buffer.
    synchronized (appender) {
      var line = Reflected.call(Reflected.get(appender, "getLayout"), "format", event);
      return StreamInspector.of(appender, isFlushed)
          .and(FormattedText.holds(String.valueOf(line), text));
    }
  }

  @Override
  boolean flush(Object appender) throws ReflectiveOperationException {
    synchronized (appender) {
      var quiet = Reflected.fieldOrNull(appender, "qw");
      if (quiet == null) {
        return false;
      }
      // The appender's own writer hides failures, so flush the writer inside it. Only the usual
      // error handler remembers a write that has failed before this flush.
      Reflected.call(Reflected.field(quiet, "out"), "flush");
      return !Boolean.FALSE.equals(
          Reflected.fieldOrNull(Reflected.get(appender, "getErrorHandler"), "firstTime"));
    }
  }
}
