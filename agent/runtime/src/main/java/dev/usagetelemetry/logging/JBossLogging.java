package dev.usagetelemetry.logging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes through JBoss Logging, which WildFly shows to its modules while it hides SLF4J. */
final class JBossLogging implements LogRoute {

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text)
      throws ReflectiveOperationException {
    Class<?> api = classes.find("org.jboss.logging.Logger");
    // The first logger decides which framework all loggers use, so the server must have created it,
    // and not the agent.
    if (api == null || !classes.hasSibling(api, "org.jboss.logging.LoggerProviders")) {
      return null;
    }
    Object logger = api.getMethod("getLogger", String.class).invoke(null, LOGGER);
    if (!(boolean) api.getMethod("isInfoEnabled").invoke(logger)) {
      return new LogCall.Disabled(logger);
    }
    // info(Object) takes no template, unlike infof and infov.
    return new LogCall.Through(logger, api.getMethod("info", Object.class), List.of(text), false);
  }
}
