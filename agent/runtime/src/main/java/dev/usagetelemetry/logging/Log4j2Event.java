package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A Log4j 2 event at INFO, to test against the levels, filters and layouts of its context. */
final class Log4j2Event {

  /**
   * Deterministic filters without side effects, which the agent can safely call with a trial event.
   */
  private static final List<String> KNOWN_FILTERS =
      List.of(
          "log4j.core.filter.DenyAllFilter",
          "log4j.core.filter.DynamicThresholdFilter",
          "log4j.core.filter.LevelMatchFilter",
          "log4j.core.filter.LevelRangeFilter",
          "log4j.core.filter.MarkerFilter",
          "log4j.core.filter.NoMarkerFilter",
          "log4j.core.filter.RegexFilter",
          "log4j.core.filter.StringMatchFilter",
          "log4j.core.filter.ThreadContextMapFilter",
          "log4j.core.filter.ThresholdFilter");

  /**
   * Micrometer's filter, which lets every event through but counts it, so that it must not be
   * called with a trial event.
   */
  private static final String COUNTING =
      "io.micrometer.core.instrument.binder.logging.Log4j2Metrics$MetricsFilter";

  private static final String TEMPLATE = "{}";

  private final Object logger;
  private final String text;
  private final Object info;
  private final Class<?> level;
  private final Class<?> marker;
  private final Class<?> contract;
  private final Object event;
  private final Object configuration;

  /**
   * Creates an event without logging it.
   *
   * @param logger a logger of Log4j's core
   * @param isArgument whether the logger gets the text as the argument of a template, or as it is
   */
  Log4j2Event(Object logger, String text, boolean isArgument) throws ReflectiveOperationException {
    this.logger = logger;
    this.text = text;
    var library = packageOf(logger);
    var core = logger.getClass().getClassLoader();
    this.level = logger.getClass().getMethod("getLevel").getReturnType();
    this.info = level.getField("INFO").get(null);
    this.contract = Class.forName(library + "core.LogEvent", false, core);
    this.marker = contract.getMethod("getMarker").getReturnType();
    var factory = Reflected.get(logger, "getMessageFactory");
    var factories = logger.getClass().getMethod("getMessageFactory").getReturnType();
    var message =
        isArgument
            ? factories
                .getMethod("newMessage", String.class, Object[].class)
                .invoke(factory, TEMPLATE, new Object[] {text})
            : factories.getMethod("newMessage", String.class).invoke(factory, text);
    var events = Class.forName(library + "core.impl.Log4jLogEvent", false, core);
    var builder = events.getMethod("newBuilder").invoke(null);
    Reflected.call(builder, "setLoggerName", Reflected.get(logger, "getName"));
    Reflected.call(builder, "setLevel", info);
    Reflected.call(builder, "setMessage", message);
    this.event = builder.getClass().getMethod("build").invoke(builder);
    this.configuration = Reflected.get(Reflected.get(logger, "getContext"), "getConfiguration");
  }

  /**
   * Returns Log4j's package prefix, taken from the logger's class: {@code
   * org.apache.logging.log4j.} unless a server has relocated its copy.
   */
  private static String packageOf(Object logger) throws ClassNotFoundException {
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().endsWith("log4j.core.Logger")) {
        return type.getName().substring(0, type.getName().length() - "core.Logger".length());
      }
    }
    throw new ClassNotFoundException("core.Logger");
  }

  /**
   * Returns {@code UNHINDERED} if the logger's level and the context-wide filters let the text
   * through, {@code NOBODY} if not, and {@code UNKNOWN} for an unknown filter.
   */
  Reach ofLogger() throws ReflectiveOperationException {
    for (var filter : filtersOf(configuration)) {
      if (!KnownCode.isOneOf(filter, KNOWN_FILTERS)) {
        return Reach.UNKNOWN;
      }
    }
    var isEnabled =
        logger.getClass().getMethod("isEnabled", level, marker, String.class, Object.class);
    return (boolean) isEnabled.invoke(logger, info, null, TEMPLATE, text)
        ? Reach.UNHINDERED
        : Reach.NOBODY;
  }

  /**
   * Returns {@code UNHINDERED} if an object's filters let the event through, {@code NOBODY} if they
   * deny it, and {@code UNKNOWN} for an unknown filter.
   */
  Reach ofFilter(Object filterable) throws ReflectiveOperationException {
    for (var filter : filtersOf(filterable)) {
      if (KnownCode.isOneOf(filter, KNOWN_FILTERS)) {
        var decision = filter.getClass().getMethod("filter", contract).invoke(filter, event);
        if (!decision.toString().equals("NEUTRAL")) {
          return decision.toString().equals("DENY") ? Reach.NOBODY : Reach.UNHINDERED;
        }
      } else if (!filter.getClass().getName().equals(COUNTING)) {
        return Reach.UNKNOWN;
      }
    }
    return Reach.UNHINDERED;
  }

  private static List<?> filtersOf(Object filterable) throws ReflectiveOperationException {
    var filter = Reflected.call(filterable, "getFilter");
    if (filter == null) {
      return List.of();
    }
    return KnownCode.isA(filter, "log4j.core.filter.CompositeFilter")
        ? List.of((Object[]) Reflected.get(filter, "getFiltersArray"))
        : List.of(filter);
  }

  /**
   * Checks the event against the level and the filter of one appender reference; {@code NOBODY} if
   * either drops it.
   */
  Reach ofUse(Object use) throws ReflectiveOperationException {
    var threshold = Reflected.fieldOrNull(use, "level");
    return threshold == null
            || (int) Reflected.get(threshold, "intLevel") >= (int) Reflected.get(info, "intLevel")
        ? ofFilter(use)
        : Reach.NOBODY;
  }

  /**
   * Returns {@code UNHINDERED} if a layout keeps the whole text of the event, and {@code UNKNOWN}
   * if it loses a part.
   */
  Reach ofLayout(Object layout) throws ReflectiveOperationException {
    return FormattedText.holds((byte[]) Reflected.call(layout, "toByteArray", event), text);
  }

  /**
   * Replaces the lookups in a pattern, such as {@code ${ctx:key}}, as Log4j would for this event.
   */
  String substitute(String pattern) throws ReflectiveOperationException {
    var lookups = Reflected.get(configuration, "getStrSubstitutor");
    var replace = lookups.getClass().getMethod("replace", contract, String.class);
    return (String) replace.invoke(lookups, event, pattern);
  }

  @Nullable Object appender(Object name) throws ReflectiveOperationException {
    return ((Map<?, ?>) Reflected.get(configuration, "getAppenders")).get(name);
  }
}
