package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes through Log4j 1 or reload4j, for a server that uses them without SLF4J. */
final class Log4j1Logging implements LogRoute {
  private static final String INITIALIZED_WHEN_USED =
      "org.apache.log4j.spi.DefaultRepositorySelector";

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text)
      throws ReflectiveOperationException {
    Class<?> api = classes.find("org.apache.log4j.Logger");
    // The first use reads the configuration and opens its files, which only the server may do.
    if (api == null || !classes.hasSibling(api, INITIALIZED_WHEN_USED) || isBridgeToLog4j2(api)) {
      return null;
    }
    Object logger = api.getMethod("getLogger", String.class).invoke(null, LOGGER);
    if (!(boolean) api.getMethod("isInfoEnabled").invoke(logger)) {
      return new LogCall.Disabled(logger);
    }
    return new LogCall.Through(logger, api.getMethod("info", Object.class), List.of(text), true);
  }

  /**
   * Returns whether this API is an imitation whose loggers wrap those of Log4j 2. A call from the
   * agent's class loader would then start a second logger context.
   */
  private static boolean isBridgeToLog4j2(Class<?> api) {
    for (var field : api.getSuperclass().getDeclaredFields()) {
      if (field.getType().getName().startsWith("org.apache.logging.log4j.")) {
        return true;
      }
    }
    return false;
  }
}
