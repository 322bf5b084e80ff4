package dev.usagetelemetry.logging;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A Log4j 2 event at INFO, to test against the thresholds and filters of its context. */
final class Log4j2Event {

  /** Filters that always give the same answer. Others may count their calls. */
  private static final List<String> KNOWN_FILTERS =
      List.of(
          "DenyAllFilter",
          "LevelMatchFilter",
          "LevelRangeFilter",
          "MarkerFilter",
          "RegexFilter",
          "StringMatchFilter",
          "ThresholdFilter");

  private static final String UNDECIDED = "NEUTRAL";

  private final String text;
  private final Object event;
  private final Class<?> contract;
  private final int info;
  private final @Nullable Object configuration;

  /**
   * Creates an event without logging it.
   *
   * @param logger of Log4j's core
   */
  Log4j2Event(Object logger, String text) throws ReflectiveOperationException {
    this.text = text;
    var library = packageOf(logger);
    var core = logger.getClass().getClassLoader();
    var level = logger.getClass().getMethod("getLevel").getReturnType();
    var atInfo = level.getField("INFO").get(null);
    this.info = (int) level.getMethod("intLevel").invoke(atInfo);
    this.contract = Class.forName(library + "core.LogEvent", false, core);
    var factory = logger.getClass().getMethod("getMessageFactory").invoke(logger);
    var message = factory.getClass().getMethod("newMessage", String.class).invoke(factory, text);
    var events = Class.forName(library + "core.impl.Log4jLogEvent", false, core);
    var builder = events.getMethod("newBuilder").invoke(null);
    Reflected.call(builder, "setLoggerName", LogRoute.LOGGER);
    Reflected.call(builder, "setLevel", atInfo);
    Reflected.call(builder, "setMessage", message);
    this.event = builder.getClass().getMethod("build").invoke(builder);
    var context = Reflected.call(logger, "getContext");
    this.configuration = context == null ? null : Reflected.call(context, "getConfiguration");
  }

  /**
   * Above {@code core}. A server may have moved its copy of Log4j, and a logger may be a subclass.
   */
  private static String packageOf(Object logger) throws ClassNotFoundException {
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().endsWith("log4j.core.Logger")) {
        return type.getName().substring(0, type.getName().length() - "core.Logger".length());
      }
    }
    throw new ClassNotFoundException("core.Logger");
  }

  String text() {
    return text;
  }

  /** Whether a filter of the whole context rejects the event. */
  boolean isDeniedByTheConfiguration() throws ReflectiveOperationException {
    return configuration != null && isDeniedBy(configuration);
  }

  /** Whether the filter of a logger's configuration or of an appender rejects the event. */
  boolean isDeniedBy(Object filterable) throws ReflectiveOperationException {
    return Reflected.has(filterable, "getFilter", 0)
        && isDenied(Reflected.call(filterable, "getFilter"));
  }

  private boolean isDenied(@Nullable Object filter) throws ReflectiveOperationException {
    return filter != null && "DENY".equals(decision(filter));
  }

  /** Calls only known filters, since a server's own filter may count its calls. */
  private String decision(Object filter) throws ReflectiveOperationException {
    if (filter.getClass().getSimpleName().equals("CompositeFilter")
        && Reflected.call(filter, "getFiltersArray") instanceof Object[] all) {
      for (var each : all) {
        var decision = decision(each);
        if (!decision.equals(UNDECIDED)) {
          return decision;
        }
      }
    }
    return KNOWN_FILTERS.contains(filter.getClass().getSimpleName())
        ? String.valueOf(filter.getClass().getMethod("filter", contract).invoke(filter, event))
        : UNDECIDED;
  }

  /** Whether the level and the filter of one use of an appender let the event through. */
  boolean passes(Object use) throws ReflectiveOperationException {
    var level = Reflected.fieldOrNull(use, "level");
    return (level == null || (int) level.getClass().getMethod("intLevel").invoke(level) >= info)
        && !isDeniedBy(use);
  }

  /** The appender with a name in the whole configuration. */
  @Nullable Object appender(Object name) throws ReflectiveOperationException {
    return configuration != null
            && Reflected.call(configuration, "getAppenders") instanceof Map<?, ?> appenders
        ? appenders.get(name)
        : null;
  }
}
