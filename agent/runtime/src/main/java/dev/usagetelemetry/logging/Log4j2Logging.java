package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes through the existing Log4j 2 logger context of the server's class loader. With the usual
 * {@code LogManager.getLogger}, Log4j would create a second context for the agent's isolated
 * loader, and reopen or even truncate the server's files. Needs {@code
 * LoggerContextFactory.hasContext} (Log4j 2.13); older versions are left alone.
 */
final class Log4j2Logging implements LogRoute {

  private static final String LOG_MANAGER = "org.apache.logging.log4j.LogManager";

  private static final String LOADED_WHEN_USED = "org.apache.logging.log4j.status.StatusLogger";

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text)
      throws ReflectiveOperationException {
    Class<?> logManager = classes.find(LOG_MANAGER);
    // The first use of Log4j picks the implementation behind its API. The server must have done
    // that, and not the agent.
    return logManager == null || !classes.hasSibling(logManager, LOADED_WHEN_USED)
        ? null
        : line(logManager, classes, text);
  }

  /**
   * Returns the call that writes through the Log4j 2 behind an SLF4J binding; null if the server
   * has no logger context there.
   */
  static @Nullable LogCall lineForBinding(Class<?> binding, ServerClasses classes, String text)
      throws ReflectiveOperationException {
    return line(classes.sibling(binding, LOG_MANAGER), classes, text);
  }

  private static @Nullable LogCall line(Class<?> logManager, ServerClasses classes, String text)
      throws ReflectiveOperationException {
    ClassLoader owner = ownerOfContext(logManager, classes);
    if (owner == null) {
      return null;
    }
    Object context =
        logManager
            .getMethod("getContext", ClassLoader.class, boolean.class)
            .invoke(null, owner, false);
    Object logger =
        classes
            .sibling(logManager, "org.apache.logging.log4j.spi.LoggerContext")
            .getMethod("getLogger", String.class)
            .invoke(context, LOGGER);
    Class<?> api = classes.sibling(logManager, "org.apache.logging.log4j.Logger");
    if (!(boolean) api.getMethod("isInfoEnabled").invoke(logger)) {
      return new LogCall.Disabled(logger);
    }
    return new LogCall.Through(
        logger, api.getMethod("info", String.class, Object.class), List.of("{}", text));
  }

  /**
   * Returns the server's class loader or its nearest parent that has a started Log4j logger
   * context; null if none has.
   */
  private static @Nullable ClassLoader ownerOfContext(Class<?> logManager, ServerClasses classes)
      throws ReflectiveOperationException {
    Object factory = logManager.getMethod("getFactory").invoke(null);
    var hasContext =
        classes
            .sibling(logManager, "org.apache.logging.log4j.spi.LoggerContextFactory")
            .getMethod("hasContext", String.class, ClassLoader.class, boolean.class);
    for (ClassLoader loader = classes.loader(); loader != null; loader = loader.getParent()) {
      if ((boolean) hasContext.invoke(factory, LOGGER, loader, false)) {
        return loader;
      }
    }
    return null;
  }
}
