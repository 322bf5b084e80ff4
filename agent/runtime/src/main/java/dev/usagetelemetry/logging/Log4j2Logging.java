package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes through Log4j 2. The usual {@code LogManager.getLogger} picks the logger context by the
 * caller's class loader. The agent's loader is isolated, so Log4j would create a second context,
 * read the configuration again and reopen, even truncate, the server's files. So this class uses
 * the existing context of the server's loader and never creates a context ({@code
 * LoggerContextFactory.hasContext}, Log4j 2.13 and newer; older versions are left alone).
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
   * Returns the call that writes through the Log4j 2 which another framework, such as SLF4J, is
   * bound to.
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

  /** Returns the nearest class loader, from the server's upwards, that has a started context. */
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
