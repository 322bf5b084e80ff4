package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The appenders of Log4j 1 and reload4j have a threshold and a chain of filters. */
final class Log4j1Audience extends AppenderAudience {

  /** Filters that always give the same answer. Others may count their calls. */
  private static final List<String> KNOWN_FILTERS =
      List.of("DenyAllFilter", "LevelMatchFilter", "LevelRangeFilter", "StringMatchFilter");

  Log4j1Audience() {
    super("getAdditivity", "getAllAppenders");
  }

  @Override
  Object event(Object logger, String text) throws ReflectiveOperationException {
    var library = logger.getClass().getClassLoader();
    var category = Class.forName("org.apache.log4j.Category", false, library);
    var priority = Class.forName("org.apache.log4j.Priority", false, library);
    var level = Class.forName("org.apache.log4j.Level", false, library);
    return Class.forName("org.apache.log4j.spi.LoggingEvent", false, library)
        .getConstructor(String.class, category, priority, Object.class, Throwable.class)
        .newInstance(LogRoute.LOGGER, logger, level.getField("INFO").get(null), text, null);
  }

  @Override
  boolean isDenied(Object appender, Object event) throws ReflectiveOperationException {
    if (!Boolean.TRUE.equals(
        Reflected.call(appender, "isAsSevereAsThreshold", Reflected.call(event, "getLevel")))) {
      return true;
    }
    for (@Nullable Object filter = Reflected.call(appender, "getFilter");
        filter != null;
        filter = Reflected.call(filter, "getNext")) {
      if (KNOWN_FILTERS.contains(filter.getClass().getSimpleName())
          && Reflected.call(filter, "decide", event) instanceof Integer decision
          && decision != 0) {
        return decision < 0;
      }
    }
    return false;
  }
}
