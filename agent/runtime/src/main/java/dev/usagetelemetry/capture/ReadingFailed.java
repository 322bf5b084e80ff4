package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.ExprText;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a value cannot be read: the server throws, the value has an unusable type, or the agent
 * refuses the call or runs out of time. A value that is merely absent is null instead.
 *
 * <p>Its message contains only words of the agent and of the profile, and class names, never a text
 * of the server.
 */
public final class ReadingFailed extends RuntimeException {

  private static final long serialVersionUID = 1;

  private @Nullable String step;

  /**
   * Creates the exception.
   *
   * @param reason in the agent's own words, which can follow the name of a field
   */
  public ReadingFailed(String reason) {
    // Keep no cause and no stack trace: a server's exception contains names, paths and addresses.
    super(reason, null, false, true);
    setStackTrace(new StackTraceElement[0]);
  }

  public static ReadingFailed wrongType(Object value, String wanted) {
    // The name of a server's class helps a profile's author, but the agent's own class ManyValues
    // would mean nothing to them.
    var what = value instanceof ManyValues ? "several values" : value.getClass().getName();
    return new ReadingFailed("was " + what + ", not " + wanted);
  }

  /**
   * Wraps an exception that the server has thrown. Keeps its class name and stack trace, but
   * neither the object nor its message. The stack trace is for the file that an operator has asked
   * for with {@code debug}.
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

  /** Records which step of the expression failed. Of nested steps, the innermost counts. */
  ReadingFailed at(Expr failed) {
    if (step == null) {
      step = ExprText.of(failed);
    }
    return this;
  }

  /**
   * Returns the failed step and the reason: {@code server.size() threw
   * java.lang.IllegalStateException}.
   */
  public String describe() {
    return (step == null ? "" : step + " ") + getMessage();
  }

  /** Skips the stack trace, since nobody reads the agent's own frames. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  /**
   * Throws if the current thread was canceled because its reading has timed out and nobody waits
   * for it any more.
   */
  static void throwIfCancelled() {
    if (AgentThread.isCancelled()) {
      throw new ReadingFailed("took too long");
    }
  }
}
