package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives events from the hooks in the server, on the server's own threads. The default methods
 * ignore all events, which suits a copy of the agent that stays off.
 */
public interface SignalReceiver {

  /**
   * Called when a hook fires. Must return at once, with no I/O and no lock of the server: it may
   * only keep a reference and wake up a thread.
   *
   * @param host the woven class
   * @param captured the captured object; null for {@code this} in a static method
   */
  default void fired(Hook hook, Class<?> host, @Nullable Object captured) {}

  /**
   * Returns the counter for a counting hook, or null to count nothing. Instrumented code calls it
   * with the captured and the tested value. Called once, when the hook's class is instrumented.
   */
  default @Nullable BiConsumer<@Nullable Object, @Nullable Object> counterOf(Hook hook) {
    return null;
  }

  /**
   * Answers a question of the command line, which has attached to this JVM and so runs as the same
   * user.
   *
   * @param question {@code WORD:FILE}, with the file for the answer
   */
  default void answer(String question) {}

  /**
   * Returns whether a profile has captured this very object.
   *
   * @param slot the name under which it was captured
   */
  default boolean isCaptured(String profile, String slot, @Nullable Object object) {
    return false;
  }

  /**
   * Follows a path of fields from a value that a hook has captured.
   *
   * @param fields their names, with dots between them
   * @return null if it is absent or unknown
   */
  default @Nullable Object read(Hook hook, @Nullable Object value, String fields) {
    return null;
  }

  /**
   * Reports which hooks were placed in a class.
   *
   * @param placed the hooks that are in place
   * @param unavailable the hooks that could not be placed, usually because the class lacks their
   *     method
   */
  default void woven(List<Hook> placed, List<Hook> unavailable) {}

  /**
   * Reports a hook that was not placed although its method exists, because the hook would give
   * wrong results there. {@link #woven} lists it as unavailable too.
   */
  default void refused(Hook hook, Placement.Refused why) {}

  /** Called with the loader of every class that the JVM loads, so it must be cheap. */
  default void loading(ClassLoader loader) {}

  /**
   * Returns whether to hook the JDK's server socket class that is being loaded now, to detect a
   * server that opens a port.
   */
  default boolean needsListeners() {
    return false;
  }

  /**
   * Reports that a hook for a server's start was reached but did not fire, because the tested
   * object is not the captured object that its {@code if} condition asks for.
   */
  default void declinedStart(Hook hook, Class<?> host, @Nullable Object captured) {}

  /** Returns whether the settings allow reporting a worker (a service that listens on no port). */
  default boolean countsWorkers() {
    return false;
  }

  /**
   * Returns whether this process, which has run for a minute, is a worker (a service without a
   * port) and does not report yet.
   */
  default boolean isWorker() {
    return false;
  }

  /**
   * Starts reporting for a service without a port, as if a server had started at this value of
   * {@link System#nanoTime}.
   */
  default void workerRuns(long begin) {}

  /**
   * Returns whether a program attached a copy of the agent at run time, so that there is no {@code
   * -javaagent} option to remove.
   */
  default boolean isAnyCopyLoadedAtRunTime() {
    return false;
  }

  default boolean isBranded() {
    return false;
  }

  /**
   * Shuts this copy of the agent down because another copy reports this JVM. It must not disclose
   * or send anything from now on.
   */
  default void giveWay() {}

  default void recordError(String where, Throwable failure) {}
}
