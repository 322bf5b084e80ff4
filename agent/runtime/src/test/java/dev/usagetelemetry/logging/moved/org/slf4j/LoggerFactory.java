package dev.usagetelemetry.logging.moved.org.slf4j;

/** A relocated copy of SLF4J, as a server may contain it, bound to the JDK's logging. */
public final class LoggerFactory {

  static final int SUCCESSFUL_INITIALIZATION = 3;

  @SuppressWarnings("NonFinalStaticField") // as in SLF4J
  static volatile int INITIALIZATION_STATE;

  private LoggerFactory() {}

  /** Initializes SLF4J, as a server's first logger does. */
  public static void use() {
    INITIALIZATION_STATE = SUCCESSFUL_INITIALIZATION;
  }

  public static ILoggerFactory getILoggerFactory() {
    return name -> new Lines(java.util.logging.Logger.getLogger(name));
  }

  private record Lines(java.util.logging.Logger logger) implements Logger {
    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public void info(String template, Object argument) {
      logger.info(() -> template + "|" + argument);
    }
  }
}
