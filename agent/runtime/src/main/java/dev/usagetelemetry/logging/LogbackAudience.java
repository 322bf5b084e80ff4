package dev.usagetelemetry.logging;

import java.util.List;

/** Logback's appenders can have filters, such as a threshold. */
final class LogbackAudience extends AppenderAudience {

  /** Filters that always give the same answer. Others may count their calls. */
  private static final List<String> KNOWN_FILTERS = List.of("ThresholdFilter", "LevelFilter");

  LogbackAudience() {
    super("isAdditive", "iteratorForAppenders");
  }

  @Override
  Object event(Object logger, String text) throws ReflectiveOperationException {
    var type = logger.getClass();
    var events = type.getName().replace("classic.Logger", "classic.spi.LoggingEvent");
    var level = type.getMethod("getEffectiveLevel").getReturnType();
    return Class.forName(events, false, type.getClassLoader())
        .getConstructor(String.class, type, level, String.class, Throwable.class, Object[].class)
        .newInstance(LogRoute.LOGGER, logger, level.getField("INFO").get(null), text, null, null);
  }

  @Override
  boolean isDenied(Object appender, Object event) throws ReflectiveOperationException {
    if (!Reflected.isTrue(appender, "isStarted")) {
      return true;
    }
    if (Reflected.has(appender, "getCopyOfAttachedFiltersList", 0)
        && Reflected.call(appender, "getCopyOfAttachedFiltersList") instanceof List<?> filters) {
      for (var filter : filters) {
        if (KNOWN_FILTERS.contains(filter.getClass().getSimpleName())) {
          var decision = String.valueOf(Reflected.call(filter, "decide", event));
          if (!decision.equals("NEUTRAL")) {
            return decision.equals("DENY");
          }
        }
      }
    }
    return false;
  }
}
