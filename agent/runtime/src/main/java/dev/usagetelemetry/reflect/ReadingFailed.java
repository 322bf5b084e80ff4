package dev.usagetelemetry.reflect;

import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.ExprText;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a value cannot be read, as when the server throws, the type is wrong or time runs out.
 * A value that is merely absent is null instead.
 *
 * <p>The message never contains a text of the server, other than class names.
 */
public final class ReadingFailed extends RuntimeException {

  private @Nullable String step;
  private boolean isWithheld;
  private boolean hasEnded;
  private boolean isUninitialized;

  /**
   * Creates the exception.
   *
   * @param reason a phrase such as "took too long" that can follow a field's name; never a text of
   *     the server
   */
  public ReadingFailed(String reason) {
    // Keep no cause, since a server's exception may contain names, paths and addresses.
    super(reason, null, false, true);
    setStackTrace(new StackTraceElement[0]);
  }

  /**
   * Creates the exception for a value that may exist, but that the agent must not fetch or cannot
   * believe. Null would pass for "not there" with {@code exists}, a sum or a fallback.
   */
  public static ReadingFailed withheld(String reason) {
    var failed = new ReadingFailed(reason);
    failed.isWithheld = true;
    return failed;
  }

  /** Withholds a value that needs a class loader which has ended or is unloaded. */
  public static ReadingFailed ended() {
    var failed = withheld("is in an application that has ended");
    failed.hasEnded = true;
    return failed;
  }

  /** Withholds a lazy bean, which the agent must not make the host create. */
  public static ReadingFailed uncreatedBean() {
    return withheld("needs a bean that the application has not created");
  }

  public boolean hasEnded() {
    return hasEnded;
  }

  public boolean isUninitialized() {
    return isUninitialized;
  }

  public boolean isWithheld() {
    return isWithheld;
  }

  public static ReadingFailed wrongType(Object value, String wanted) {
    // Name the value's class in the error, except for ManyValues, which is internal to the agent
    // and means nothing to a profile's author.
    var what = value instanceof ManyValues ? "several values" : value.getClass().getName();
    return new ReadingFailed("was " + what + ", not " + wanted);
  }

  /** Withholds the result of comparing a value, or of taking its text, since it has no meaning. */
  static ReadingFailed incomparable(Object value, String wanted) {
    var failed = wrongType(value, wanted);
    failed.isWithheld = true;
    return failed;
  }

  /**
   * Converts an exception that the server has thrown. Keeps only its class name and, for the
   * operator's debug file, its stack trace.
   */
  static ReadingFailed of(InvocationTargetException thrown) {
    var exception = thrown.getTargetException();
    var failed = new ReadingFailed("threw " + exception.getClass().getName());
    var frames = new ArrayList<StackTraceElement>();
    frames.add(new StackTraceElement(exception.getClass().getName(), "(thrown)", null, -1));
    frames.addAll(List.of(exception.getStackTrace()));
    failed.setStackTrace(frames.toArray(new StackTraceElement[0]));
    return failed;
  }

  /**
   * Records which step of a profile's expression failed, unless a nested step is already recorded.
   */
  public ReadingFailed at(Expr failed) {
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
   * Withholds a value that needs the loader of this class, if a container has ended that loader.
   */
  public static void throwIfEnded(Class<?> type) {
    if (EndedLoaders.includes(type.getClassLoader())) {
      throw ended();
    }
  }

  /**
   * Withholds a static member whose use would run the initializer of the class that declares it.
   */
  static void throwIfUninitialized(Class<?> type) {
    if (!Types.isInitialized(type)) {
      var failed = withheld("needs a class that the server has not initialized");
      failed.isUninitialized = true;
      throw failed;
    }
  }

  /** Throws if the current thread was canceled because its reading has timed out. */
  public static void throwIfCancelled() {
    if (AgentThread.isCancelled()) {
      throw new ReadingFailed("took too long");
    }
  }
}
