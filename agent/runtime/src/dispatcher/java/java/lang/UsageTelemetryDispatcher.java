package java.lang;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The only class of the agent that every class of the host application can see: JBoss Modules and
 * Equinox let {@code java.lang} through and nothing else.
 *
 * <p>An instrumented method calls {@link #signal}, which passes the values to the agent's {@code
 * DispatcherBridge} through JDK interfaces. No error behind the call reaches the host. The
 * existence of this class also shows other copies of the agent that one is active.
 */
public final class UsageTelemetryDispatcher
    implements BiConsumer<BiConsumer<Integer, Object[]>, Consumer<String>>,
        Consumer<BiConsumer<Object, Object>[]> {

  /** Passes a hook's number and values to the agent that defined this class. */
  private static volatile BiConsumer<Integer, Object[]> receiver;

  /** Passes a question from the command line to the agent that defined this class. */
  private static volatile Consumer<String> answerer;

  /**
   * The counter of each hook, indexed by the hook's number. The array is replaced whenever a
   * counting hook is added to a class.
   */
  private static volatile BiConsumer<Object, Object>[] counters;

  private UsageTelemetryDispatcher() {}

  /**
   * Registers the agent's callbacks for instrumented methods and for queries from the command line.
   * Only the agent can create an instance, since {@code java.lang} is open to it alone. Method
   * handles would load 4 more classes in each server.
   */
  @Override
  public void accept(BiConsumer<Integer, Object[]> receive, Consumer<String> answer) {
    receiver = receive;
    answerer = answer;
  }

  /** Replaces the counters, which are indexed by the number of their hook. */
  @Override
  public void accept(BiConsumer<Object, Object>[] all) {
    counters = all;
  }

  /**
   * Counts one call. Instrumented code calls this for a counting hook; unlike {@link #signal}, it
   * allocates nothing.
   *
   * @param taken the value whose text selects the counter, or the amount to add; may be null
   * @param tested the value that the hook's condition tests, or null
   */
  public static void count(Object taken, Object tested, int hook) {
    try {
      BiConsumer<Object, Object> counter = counters[hook];
      if (counter != null) {
        counter.accept(taken, tested);
      }
    } catch (Throwable ours) {
      // An error of the agent must never reach the host application.
    }
  }

  /**
   * Called by instrumented code, for a hook without a condition.
   *
   * @param captured the value that the hook captures, which may be null
   * @param host the instrumented class
   * @param hook the hook's number
   */
  public static void signal(Object captured, Class<?> host, int hook) {
    try {
      pass(hook, host, captured);
    } catch (Throwable ours) {
      // An error of the agent must never reach the host application. It is caught here and not in
      // pass(), since even allocating the varargs array can run out of memory.
    }
  }

  /** Called by instrumented code, for a hook with a condition on a second value. */
  public static void signal(Object captured, Object tested, Class<?> host, int hook) {
    try {
      pass(hook, host, captured, tested);
    } catch (Throwable ours) {
      // An error of the agent must never reach the host application.
    }
  }

  private static void pass(int hook, Object... signal) {
    BiConsumer<Integer, Object[]> agent = receiver;
    if (agent != null) {
      agent.accept(hook, signal);
    }
  }

  /**
   * Passes a question of the command line to the agent. The command line attaches to this JVM,
   * which only the same user can do, and {@code entry.Question} calls this method because it cannot
   * see the agent's other classes.
   *
   * @param question {@code WORD:FILE}, where the file receives the answer and stays empty if there
   *     is none
   */
  public static void ask(String question) {
    try {
      Consumer<String> answer = answerer;
      if (answer != null) {
        answer.accept(question);
      }
    } catch (Throwable unanswered) {
      // The host application must see no error. The querying command finds an empty answer file.
    }
  }
}
