package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes through SLF4J. If SLF4J is bound to Log4j 2, {@link Log4j2Logging} writes instead, so that
 * Log4j creates no second logger context.
 */
final class Slf4jLogging implements LogRoute {

  /**
   * The package of SLF4J's no-op loggers, and of the loggers that buffer events until there is a
   * binding, if ever.
   */
  private static final String PLACEHOLDERS = "org.slf4j.helpers.";

  /**
   * The value of SLF4J's {@code LoggerFactory.SUCCESSFUL_INITIALIZATION}, in versions 1.6 to 2.0.
   */
  private static final int SUCCESSFUL = 3;

  private final String prefix;

  /**
   * Creates the route.
   *
   * @param prefix the package prefix of a relocated SLF4J (RocketMQ: {@code
   *     org.apache.rocketmq.logging.}); else empty
   */
  Slf4jLogging(String prefix) {
    this.prefix = prefix;
  }

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text)
      throws ReflectiveOperationException {
    Class<?> loggerFactory = classes.find(prefix + "org.slf4j.LoggerFactory");
    if (loggerFactory == null || !isBound(loggerFactory, classes)) {
      return null;
    }
    Object factory = loggerFactory.getMethod("getILoggerFactory").invoke(null);
    if (factory.getClass().getName().startsWith("org.apache.logging.slf4j.")) {
      return Log4j2Logging.lineForBinding(factory.getClass(), classes, text);
    }
    Object logger =
        classes
            .sibling(loggerFactory, prefix + "org.slf4j.ILoggerFactory")
            .getMethod("getLogger", String.class)
            .invoke(factory, LOGGER);
    Class<?> api = classes.sibling(loggerFactory, prefix + "org.slf4j.Logger");
    if (logger.getClass().getName().startsWith(prefix + PLACEHOLDERS)) {
      return null;
    } else if (!(boolean) api.getMethod("isInfoEnabled").invoke(logger)) {
      return new LogCall.Disabled(logger);
    }
    return new LogCall.Through(
        logger, api.getMethod("info", String.class, Object.class), List.of("{}", text), false);
  }

  /**
   * Returns whether the server has already initialized SLF4J with a binding. The agent must not
   * initialize it, since SLF4J prints three lines if it finds none.
   */
  private static boolean isBound(Class<?> loggerFactory, ServerClasses classes)
      throws ReflectiveOperationException {
    classes.open(loggerFactory.getModule());
    var state = loggerFactory.getDeclaredField("INITIALIZATION_STATE");
    return state.trySetAccessible() && state.getInt(null) == SUCCESSFUL;
  }
}
