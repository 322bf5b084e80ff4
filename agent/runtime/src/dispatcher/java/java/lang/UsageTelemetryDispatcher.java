package java.lang;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The class through which instrumented code and the command line reach the agent. It is in {@code
 * java.lang}, the only package that JBoss Modules and Equinox show to every class.
 *
 * <p>No error of the agent passes through it to the host application. Its existence also shows
 * other copies of the agent that one is active.
 */
public final class UsageTelemetryDispatcher
    implements BiConsumer<BiConsumer<Integer, Object[]>, Consumer<String>>,
        Consumer<BiConsumer<Object, Object>[]> {

  /** Passes a hook's number and values to the agent that defined this class. */
  private static volatile BiConsumer<Integer, Object[]> receiver;

  /** Passes a question from the command line to the agent that defined this class. */
  private static volatile Consumer<String> answerer;

  /**
   * The counter of each counting hook, indexed by the hook's number. The array is replaced for each
   * new counting hook.
   */
  private static volatile BiConsumer<Object, Object>[] counters;

  private UsageTelemetryDispatcher() {}

  /**
   * Registers the agent's callbacks for instrumented methods and for the command line's questions.
   * Only the agent can create an instance to call this, since {@code java.lang} is open to it
   * alone. Registering through method handles would load 4 more classes.
   */
  @Override
  public void accept(BiConsumer<Integer, Object[]> receive, Consumer<String> answer) {
    receiver = receive;
    answerer = answer;
  }

  @Override
  public void accept(BiConsumer<Object, Object>[] all) {
    counters = all;
  }

  /**
   * Counts one call of an instrumented method, for the hook with this number. Unlike {@link
   * #signal}, it allocates no array.
   *
   * @param taken the value that selects the counter, or the amount to add; may be null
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
   * Called by instrumented code to fire the hook with this number, if it has no condition.
   *
   * @param captured the value that the hook captures; may be null
   * @param host the instrumented class
   */
  public static void signal(Object captured, Class<?> host, int hook) {
    try {
      pass(hook, host, captured);
    } catch (Throwable ours) {
      // An error of the agent must never reach the host application. It is caught here and not in
      // pass(), since even allocating the varargs array can run out of memory.
    }
  }

  /**
   * Called by instrumented code for a hook with a condition, which the agent checks on {@code
   * tested}.
   */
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
   * Passes a question of the command line, which has attached to this JVM, to the running agent.
   * {@code entry.Question} calls this since it cannot see the agent's other classes.
   *
   * @param question {@code COMMAND:FILE}; the file stays empty if there is no answer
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
