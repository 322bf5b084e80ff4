package java.lang;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The one class of ours that every class of the host can see, whatever its class loader: JBoss
 * Modules and Equinox let {@code java.lang} through and nothing else.
 *
 * <p>A woven method calls {@link #signal} at the place of its hook. That hands the values to the
 * agent, which {@code DispatcherBridge} in the isolated loader has set here once. The two know only
 * the interfaces of the JDK. Nothing that goes wrong behind the call reaches the host.
 *
 * <p>That this class exists is also the mark that an agent is attached.
 */
public final class UsageTelemetryDispatcher
    implements BiConsumer<BiConsumer<Integer, Object[]>, Consumer<String>>,
        Consumer<BiConsumer<Object, Object>[]> {

  /** Takes the number of a hook, and its signal. Of the agent that defined this class. */
  private static volatile BiConsumer<Integer, Object[]> receiver;

  /** Takes a question. Of the same agent. */
  private static volatile Consumer<String> answerer;

  /** By the number of the hook. Replaced as a whole when a hook that counts is woven. */
  private static volatile BiConsumer<Object, Object>[] counters;

  private UsageTelemetryDispatcher() {}

  /**
   * Sets both. Only the agent gets at an instance, for {@code java.lang} is open to it alone.
   * Handles of the fields and of the agent's methods would cost each server 4 classes.
   */
  @Override
  public void accept(BiConsumer<Integer, Object[]> receive, Consumer<String> answer) {
    receiver = receive;
    answerer = answer;
  }

  /** Sets the counters. */
  @Override
  public void accept(BiConsumer<Object, Object>[] all) {
    counters = all;
  }

  /**
   * Called by woven code, for a hook that counts. Unlike a signal, it allocates nothing.
   *
   * @param taken null unless the hook counts by its text
   * @param tested null unless the hook has a condition
   */
  public static void count(Object taken, Object tested, int hook) {
    try {
      BiConsumer<Object, Object> counter = counters[hook];
      if (counter != null) {
        counter.accept(taken, tested);
      }
    } catch (Throwable ours) {
      // The host always wins.
    }
  }

  /**
   * Called by woven code, for a hook without a condition.
   *
   * @param captured value that the hook takes, which may be null
   * @param host the woven class
   * @param hook its number
   */
  public static void signal(Object captured, Class<?> host, int hook) {
    try {
      pass(hook, host, captured);
    } catch (Throwable ours) {
      // The host always wins. Here and not in pass, since even the array may be too much for
      // memory.
    }
  }

  /** Called by woven code, for a hook with a condition on a second value. */
  public static void signal(Object captured, Object tested, Class<?> host, int hook) {
    try {
      pass(hook, host, captured, tested);
    } catch (Throwable ours) {
      // As above.
    }
  }

  private static void pass(int hook, Object... signal) {
    BiConsumer<Integer, Object[]> agent = receiver;
    if (agent != null) {
      agent.accept(hook, signal);
    }
  }

  /**
   * Asks the agent something, for the command line: it attaches to this JVM, which only the same
   * user can. The entry that takes the question cannot see the agent's other classes.
   *
   * @param question and the file for its answer, which stays empty when there is none
   */
  public static void ask(String question) {
    try {
      Consumer<String> answer = answerer;
      if (answer != null) {
        answer.accept(question);
      }
    } catch (Throwable unanswered) {
      // The asking program finds an empty file; the host sees nothing.
    }
  }
}
