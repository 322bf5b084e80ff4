package dev.usagetelemetry.entry;

import java.lang.instrument.ClassFileTransformer;

/**
 * The agent once it has read its settings, as {@link Dormant} calls it. As a transformer, it gets
 * the classes that profiles hook. The implementations are in the {@link IsolatedLoader}, which
 * shares this interface with them.
 */
public interface AwakeAgent extends ClassFileTransformer {

  /**
   * Weaves the hooked classes that the JVM loaded before the agent's transformer was registered.
   */
  void retransformLoadedClasses();

  /** Called for each class that this loader defines, hooked or not, so it must be cheap. */
  default void noteClassLoader(ClassLoader loader) {}

  /** Whether the settings let a process without a port count, so that a timer is needed. */
  boolean countsWorkers();

  /**
   * Starts reporting if this process is a worker. Called once the process has run for a minute.
   *
   * @param startNanos the value of {@link System#nanoTime} when the agent was attached
   */
  void reportIfWorker(long startNanos);

  /** Leaves the usual dispatcher to the copy of a branded jar, which has been attached too. */
  void standBy();

  /** Ends this copy without a word, since the branded jar's product runs here. Never waits. */
  void giveWay();

  /** The name of the dispatcher class that this copy has defined, or the usual name if none. */
  String dispatcherName();
}
