package dev.usagetelemetry.logging.moved.org.slf4j;

/** The same interface as in SLF4J. */
@FunctionalInterface
public interface ILoggerFactory {
  Logger getLogger(String name);
}
