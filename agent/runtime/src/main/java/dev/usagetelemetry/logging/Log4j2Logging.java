package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.Reflected;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes through the Log4j 2 logger context that the server has started. With the usual {@code
 * LogManager.getLogger}, Log4j would create a second context for the agent's isolated loader, and
 * reopen or even truncate the server's files. Needs {@code LoggerContextFactory.hasContext} (Log4j
 * 2.13); older versions are left alone.
 */
final class Log4j2Logging implements LogRoute {

  private static final String LOG_MANAGER = "org.apache.logging.log4j.LogManager";

  private static final String INITIALIZED_WHEN_USED =
      "org.apache.logging.log4j.status.StatusLogger";

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text)
      throws ReflectiveOperationException {
    Class<?> logManager = classes.find(LOG_MANAGER);
    // The first use of Log4j picks the implementation behind its API. The server must have done
    // that, and not the agent.
    return logManager == null || !classes.hasSibling(logManager, INITIALIZED_WHEN_USED)
        ? null
        : line(logManager, classes, text);
  }

  /**
   * Returns the call that writes through the Log4j 2 behind an SLF4J binding; null if the server
   * has no logger context there.
   */
  static @Nullable LogCall lineForBinding(Class<?> binding, ServerClasses classes, String text)
      throws ReflectiveOperationException {
    var logManager = classes.sibling(binding, LOG_MANAGER);
    return JvmClasses.isInitialized(logManager) ? line(logManager, classes, text) : null;
  }

  private static @Nullable LogCall line(Class<?> logManager, ServerClasses classes, String text)
      throws ReflectiveOperationException {
    ClassLoader owner = ownerOfContext(logManager, classes);
    Object context =
        owner == null
            ? defaultContext(logManager, classes)
            : logManager
                .getMethod("getContext", ClassLoader.class, boolean.class)
                .invoke(null, owner, false);
    if (context == null) {
      return null;
    }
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
        logger,
        api.getMethod("info", String.class, Object.class),
        List.of("{}", text),
        owner == null);
  }

  /**
   * Returns the context that belongs to no class loader; null unless the server has started it.
   * Log4j uses that context when it cannot find its caller, as in a merged jar without {@code
   * Multi-Release}. This reads the selector's fields, since its methods would create the context.
   */
  private static @Nullable Object defaultContext(Class<?> logManager, ServerClasses classes)
      throws ReflectiveOperationException {
    Object factory = logManager.getMethod("getFactory").invoke(null);
    classes.openFrameworkOf(factory);
    var selector = Reflected.fieldOrNull(factory, "selector");
    if (selector == null) {
      return null;
    }
    // Older versions have an AtomicReference, and newer ones a Lazy.
    var lazy = Reflected.fieldOrNull(selector, "defaultLoggerContext");
    var holder =
        lazy != null && Reflected.isTrue(lazy, "isInitialized")
            ? lazy
            : Reflected.fieldOrNull(selector, "DEFAULT_CONTEXT");
    var context = holder == null ? null : Reflected.call(holder, "get");
    return context != null && Reflected.isTrue(context, "isStarted") ? context : null;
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
