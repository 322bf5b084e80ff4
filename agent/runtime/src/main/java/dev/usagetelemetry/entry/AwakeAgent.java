package dev.usagetelemetry.entry;

import java.lang.instrument.ClassFileTransformer;

/**
 * The interface through which {@link Dormant}, the transformer that waits for a server, calls the
 * rest of the agent once that is loaded. As a transformer, it instruments the classes that profiles
 * hook. The implementations are in the {@link IsolatedLoader}, which shares this interface with
 * them.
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
   * Notes that a vendor's branded agent jar is attached too. This copy of the agent then uses
   * another name for its dispatcher (the class in {@code java.lang} that instrumented code calls),
   * and leaves the usual name to the vendor's copy.
   */
  void standBy();

  /**
   * Shuts this copy of the agent down silently, because the product of a vendor's branded jar runs
   * in this JVM and that jar reports it. Never blocks.
   */
  void giveWay();

  /**
   * Returns the name of the dispatcher, the class in {@code java.lang} that this copy's
   * instrumented code calls; the usual name if it has defined none.
   */
  String dispatcherName();
}
