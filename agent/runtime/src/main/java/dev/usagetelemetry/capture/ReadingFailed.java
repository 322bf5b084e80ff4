package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.ExprText;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a reading causes an exception in the server, or gives a value that cannot be read that
 * way. A value that is merely absent is null instead.
 *
 * <p>Its message contains only words of the agent and of the profile, and class names. It never
 * contains a text of the server.
 */
public final class ReadingFailed extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** The step of a path that failed, as the profile writes it. */
  private @Nullable String step;

  /**
   * With a reason that can follow the name of a field.
   *
   * @param reason in the agent's words
   */
  public ReadingFailed(String reason) {
    // No cause and no stack: a server's exception contains names, paths and addresses.
    super(reason, null, false, true);
    setStackTrace(new StackTraceElement[0]);
  }

  /** For a value with a different type than the profile expects. */
  public static ReadingFailed wrongType(Object value, String wanted) {
    // The name of a server's class helps the author of a profile, that of an agent's class does
    // not.
    var what = value instanceof ManyValues ? "several values" : value.getClass().getName();
    return new ReadingFailed("was " + what + ", not " + wanted);
  }

  /**
   * For an exception of the server. It keeps the class and the stack trace, but neither the object
   * nor its message. The stack trace is for the file that an operator has asked for with {@code
   * debug}.
   */
  static ReadingFailed of(InvocationTargetException thrown) {
    var exception = thrown.getTargetException();
    var failed = new ReadingFailed("threw " + exception.getClass().getName());
    var frames = new ArrayList<StackTraceElement>();
    frames.add(new StackTraceElement(exception.getClass().getName(), "(thrown)", null, -1));
    frames.addAll(List.of(exception.getStackTrace()));
    failed.setStackTrace(frames.toArray(StackTraceElement[]::new));
    return failed;
  }

  /** Notes which step failed; of nested steps, the innermost counts. */
  ReadingFailed at(Expr failed) {
    if (step == null) {
      step = ExprText.of(failed);
    }
    return this;
  }

  /** The reason and the place: {@code server.size() threw java.lang.IllegalStateException}. */
  public String describe() {
    return (step == null ? "" : step + " ") + getMessage();
  }

  /** Does nothing, since nobody reads the agent's own stack trace. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  /** Stops a reading that nobody waits for any more. */
  static void throwIfCancelled() {
    if (AgentThread.isCancelled()) {
      throw new ReadingFailed("took too long");
    }
  }
}
