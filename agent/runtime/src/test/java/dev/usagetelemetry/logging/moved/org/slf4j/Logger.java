package dev.usagetelemetry.logging.moved.org.slf4j;

/** The part of SLF4J's interface that the agent calls. */
public interface Logger {
  boolean isInfoEnabled();

  void info(String template, Object argument);
}
