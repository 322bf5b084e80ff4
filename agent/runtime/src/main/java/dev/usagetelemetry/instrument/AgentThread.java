package dev.usagetelemetry.instrument;

import dev.usagetelemetry.java8.AsWritten;
import dev.usagetelemetry.java8.InheritedLocals;
import java.security.PrivilegedAction;

/**
 * A thread of the agent in the host's JVM. It is a daemon, so that it never keeps the JVM alive,
 * has a low priority, and inherits nothing from the server thread that starts it. It would hold an
 * inherited context class loader or thread local as long as it lives, and the owner of an inherited
 * thread group may wait for all threads in it, as Maven's {@code exec:java} does. Up to JDK 23, a
 * thread also keeps the protection domains of all callers on the stack that created it, and through
 * these their class loaders, so it is created without them.
 */
public final class AgentThread extends Thread implements Thread.UncaughtExceptionHandler {

  private volatile boolean cancelled;

  @AsWritten
  private AgentThread(String name, Runnable work) {
    super(root(), work, name, 0, false);
  }

  private AgentThread(Runnable work, String name) {
    super(root(), work, name, 0);
  }

  /** Java 8 lacks the constructor that passes on no thread locals. */
  @SuppressWarnings("try") // The resource works by being open.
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

  /** A thread that has not been started yet. */
  public static AgentThread of(String name, Runnable work) {
    return Privileged.run(new Making(name, work));
  }

  /** A privileged action, which hides the callers. */
  private static final class Making implements PrivilegedAction<AgentThread> {

    private final String name;
    private final Runnable work;

    Making(String name, Runnable work) {
      this.name = name;
      this.work = work;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // Only a hint: the server goes first.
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
   * Tells the work that nobody waits for it any more. Does not interrupt the thread, since an
   * interrupt can close a file of the server. The work checks {@link #isCancelled} between two
   * elements instead. Only a single call that hangs inside the server keeps its thread.
   */
  public void cancel() {
    cancelled = true;
  }

  /** Whether the current thread should stop its work. */
  public static boolean isCancelled() {
    return Thread.currentThread() instanceof AgentThread current && current.cancelled;
  }

  /** The group of the JVM's own threads, which nobody joins, counts or destroys. */
  private static ThreadGroup root() {
    var group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    return group;
  }

  /**
   * Does nothing. The default handler is the server's, and may print a stack trace or halt the JVM.
   */
  @Override
  public void uncaughtException(Thread dying, Throwable failure) {}
}
