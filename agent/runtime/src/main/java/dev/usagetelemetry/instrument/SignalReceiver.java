package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives events from the hooks, on the server's own threads. The default methods ignore them, for
 * a copy of the agent that stays off.
 */
public interface SignalReceiver {

  /**
   * Called on the server's thread when a hook fires. Must return at once, without I/O or a lock of
   * the server.
   *
   * @param host the instrumented class
   * @param captured the captured object; null for {@code this} in a static method
   */
  default void fired(Hook hook, Class<?> host, @Nullable Object captured) {}

  /**
   * Returns the counter to which instrumented code passes a counting hook's captured and tested
   * value, or null to count nothing. Called once for each hook, when it is first placed.
   */
  default @Nullable BiConsumer<@Nullable Object, @Nullable Object> counterOf(Hook hook) {
    return null;
  }

  /**
   * Answers a question of the command line, which has attached to this JVM.
   *
   * @param question {@code COMMAND:FILE}, with the file for the answer
   */
  default void answer(String question) {}

  default boolean isCaptured(String profile, String slot, @Nullable Object object) {
    return false;
  }

  /** Reports a stopping hook that has not fired, since {@code slot} lacks the tested object. */
  default void declinedStop(Hook hook, String slot, @Nullable Object tested) {}

  /**
   * Returns the value at the end of a chain of fields; null if a field is null, missing or
   * unreadable.
   *
   * @param fields their names, with dots between them
   */
  default @Nullable Object read(Hook hook, @Nullable Object value, String fields) {
    return null;
  }

  /**
   * Reports which hooks were placed in a class.
   *
   * @param unavailable the hooks that could not be placed, usually because the class lacks their
   *     method
   */
  default void woven(List<Hook> placed, List<Hook> unavailable) {}

  /** Reports a class that gets none of its hooks, since it was loaded before a preview's agent. */
  default void leftUnchanged(Class<?> loaded, List<Hook> hooks) {}

  /**
   * Reports a hook that was not placed although its method exists, because the hook would give
   * wrong results there. {@link #woven} lists it as unavailable too.
   */
  default void refused(Hook hook, Placement.Refused why) {}

  /**
   * Called with the loader of each class that is loaded outside the boot loader, so it must be
   * cheap.
   */
  default void loading(ClassLoader loader) {}

  /**
   * Returns whether to hook the JDK's server socket class that is being loaded now, to detect a
   * server that opens a port.
   */
  default boolean needsListeners() {
    return false;
  }

  /**
   * Reports that a hook for a server's start was reached but did not fire, because its condition
   * requires a previously captured object and got a different one.
   */
  default void declinedStart(Hook hook, Class<?> host, @Nullable Object captured) {}

  /** Returns whether the settings allow reporting a service that listens on no port. */
  default boolean countsWorkers() {
    return false;
  }

  /**
   * Returns whether this process qualifies as a service without a port and does not report yet.
   * Called once it has run for a minute.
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
