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

  /**
   * Returns whether the settings allow reporting a worker (a service that listens on no port). Only
   * then is the {@link WorkerTimer} needed.
   */
  boolean countsWorkers();

  /**
   * Starts reporting if this process is a worker (a service that listens on no port). Called once
   * the process has run for a minute.
   *
   * @param startNanos the value of {@link System#nanoTime} when the agent was attached
   */
  void reportIfWorker(long startNanos);

  /**
   * Notes that a vendor's branded jar is attached too. This copy of the agent then defines its
   * dispatcher class under another name, and leaves the usual name to the branded copy.
   */
  void standBy();

  /**
   * Shuts this copy of the agent down silently, because the product of a vendor's branded jar runs
   * in this JVM and that jar reports it. Never blocks.
   */
  void giveWay();

  /**
   * Returns the name of the dispatcher class that this copy of the agent has defined in {@code
   * java.lang}, or the usual name if it has defined none.
   */
  String dispatcherName();
}
