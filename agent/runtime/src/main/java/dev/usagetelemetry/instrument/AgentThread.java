package dev.usagetelemetry.instrument;

import dev.usagetelemetry.java8.AsWritten;
import dev.usagetelemetry.java8.InheritedLocals;
import java.security.PrivilegedAction;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A low-priority daemon thread that inherits nothing from the server thread that creates it. A
 * context class loader, a thread local or (up to JDK 23) the callers' protection domains would keep
 * the server's class loaders alive, and the owner of a thread group may wait for all its threads,
 * as Maven's {@code exec:java} does.
 */
public final class AgentThread extends Thread implements Thread.UncaughtExceptionHandler {

  /**
   * The environment variable by which the project's tests multiply the timeouts, so that a busy
   * machine fails no test. It is no setting, since a longer reading can hold a server's lock
   * longer. The name must not resemble a setting's, or the agent would check it for a typo.
   */
  private static final String TIMEOUT_FACTOR = "UTA_INTERNAL_TIMEOUT_FACTOR";

  private volatile boolean cancelled;

  @AsWritten
  private AgentThread(String name, Runnable work) {
    super(root(), work, name, 0, false);
  }

  private AgentThread(Runnable work, String name) {
    super(root(), work, name, 0);
  }

  /**
   * Creates a thread that inherits no thread locals. Java 8 lacks the constructor for that, so
   * there the current thread's locals are hidden meanwhile.
   */
  @SuppressWarnings("try") // The try resource is unused; it only hides the thread locals.
  private static AgentThread withoutLocals(String name, Runnable work) {
    try {
      return new AgentThread(name, work);
    } catch (NoSuchMethodError java8) {
      try (var hidden = InheritedLocals.hide()) {
        return new AgentThread(work, name);
      } catch (ReflectiveOperationException anotherJvm) {
        return new AgentThread(work, name);
      }
    }
  }

  public static AgentThread of(String name, Runnable work) {
    return Privileged.run(new CreateThread(name, work));
  }

  /**
   * Creates the thread in a privileged action, so that it does not keep the callers' protection
   * domains.
   */
  private static final class CreateThread implements PrivilegedAction<AgentThread> {

    private final String name;
    private final Runnable work;

    CreateThread(String name, Runnable work) {
      this.name = name;
      this.work = work;
    }

    @Override
    @SuppressWarnings(
        "ThreadPriorityCheck") // The priority is only a hint that the server's threads go first.
    public AgentThread run() {
      var thread = withoutLocals(name, work);
      thread.setDaemon(true);
      thread.setPriority(Thread.MIN_PRIORITY);
      thread.setContextClassLoader(null);
      thread.setUncaughtExceptionHandler(thread);
      return thread;
    }
  }

  /**
   * Returns a timeout for work on the agent's threads: that many seconds, unless a test stretches
   * it. This method has no class of its own, because a server's start would have to load that.
   */
  public static Duration timeoutOfSeconds(long seconds) {
    try {
      return Duration.ofSeconds(seconds * factorOf(System.getenv(TIMEOUT_FACTOR)));
    } catch (RuntimeException denied) {
      return Duration.ofSeconds(seconds);
    }
  }

  /** Parses a whole number from 1 to 100, and returns 1 for any other text. */
  static int factorOf(@Nullable String text) {
    try {
      var factor = text == null ? 1 : Integer.parseInt(text);
      return factor >= 1 && factor <= 100 ? factor : 1;
    } catch (RuntimeException noNumber) {
      return 1;
    }
  }

  /**
   * Asks this thread to stop at its next check of {@link #isCancelled}, so that only a call that
   * hangs inside the server keeps it alive. Does not interrupt the thread, since that can close a
   * file of the server.
   */
  public void cancel() {
    cancelled = true;
  }

  public static boolean isCancelled() {
    return Thread.currentThread() instanceof AgentThread current && current.cancelled;
  }

  /**
   * Returns the root thread group, which holds the JVM's own threads and which nobody joins, counts
   * or destroys.
   */
  private static ThreadGroup root() {
    var group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    return group;
  }

  /**
   * Ignores the error. The default handler is the server's, and may print a stack trace or halt the
   * JVM.
   */
  @Override
  public void uncaughtException(Thread dying, Throwable failure) {}
}
