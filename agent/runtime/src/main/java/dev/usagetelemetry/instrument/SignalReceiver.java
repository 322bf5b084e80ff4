package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives events from hooks in the server, on the server's own threads. This one ignores them, for
 * a copy of the agent that stays off.
 */
public interface SignalReceiver {

  /**
   * A hook fired. Must return at once: no I/O and no lock of the server. It may only keep a
   * reference and wake up a thread.
   *
   * @param host the woven class
   * @param captured the captured object; null for {@code this} in a static method
   */
  default void fired(Hook hook, Class<?> host, @Nullable Object captured) {}

  /**
   * What woven code calls for a hook that {@link Hook#counts}, with the taken and the tested value.
   * Asked once, when its class is woven; null to count nothing.
   */
  default @Nullable BiConsumer<@Nullable Object, @Nullable Object> counterOf(Hook hook) {
    return null;
  }

  /**
   * Answers a question from somebody who attached to this JVM, and so is the same user.
   *
   * @param question {@code WORD:FILE}, with the file for the answer
   */
  default void answer(String question) {}

  /**
   * Whether a profile has captured this very object.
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
   * Reports which hooks of a class were woven.
   *
   * @param placed the hooks that are in place
   * @param unavailable hooks whose method the class does not have. They are left out, never guessed
   */
  default void woven(List<Hook> placed, List<Hook> unavailable) {}

  /** Reports a hook whose method exists, but would mislead it. It is among the unavailable too. */
  default void refused(Hook hook, Placement.Refused why) {}

  /** The JVM is loading a class with this loader. Called for every class, so it must be cheap. */
  default void loading(ClassLoader loader) {}

  /** Whether to weave a class with which the JDK listens, now that it is being loaded. */
  default boolean needsListeners() {
    return false;
  }

  /** The place of a start was reached with an object that its {@code if} does not accept. */
  default void declinedStart(Hook hook, Class<?> host, @Nullable Object captured) {}

  /** Whether the settings let a process without a port count. */
  default boolean countsWorkers() {
    return false;
  }

  /** Whether this process, which has run for a minute, is a service and does not report yet. */
  default boolean isWorker() {
    return false;
  }

  /** This process counts as a server, since this value of {@link System#nanoTime}. */
  default void workerRuns(long begin) {}

  /** Whether a program has loaded a copy of the agent, for which there is no option to remove. */
  default boolean isAnyCopyLoadedAtRunTime() {
    return false;
  }

  /** Whether this copy runs from a vendor's jar. */
  default boolean isBranded() {
    return false;
  }

  /** Another copy reports this JVM. This one must not disclose or send anything from now on. */
  default void giveWay() {}

  /** Reports an error that the agent caught and that the host must not see. */
  default void recordError(String where, Throwable failure) {}
}
