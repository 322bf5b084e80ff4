package dev.usagetelemetry.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import java.lang.ref.WeakReference;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentThreadTest {

  /** Web application code that is on the stack when the agent creates a thread. */
  public static final class Caller {
    public static Thread call(Supplier<Thread> makesThread) {
      return makesThread.get();
    }
  }

  private record Woken(Thread thread, WeakReference<ClassLoader> by) {}

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 100})
  void a_test_can_stretch_the_timeouts_by_a_whole_factor(int factor) {
    assertThat(AgentThread.factorOf(Integer.toString(factor))).isEqualTo(factor);
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"0", "-2", "101", "1.5", "twice", "99999999999999999999"})
  void a_missing_or_bad_factor_leaves_the_timeouts_as_they_are(String factor) {
    assertThat(AgentThread.factorOf(factor)).isOne();
  }

  /**
   * Up to JDK 23, a thread keeps the class loaders of the code that was on the stack at its
   * creation.
   */
  @Test
  void does_not_prevent_undeployment_of_a_web_application() throws Exception {
    var woken = createdByWebApplication();

    for (var tries = 0; tries < 50 && woken.by().get() != null; tries++) {
      System.gc();
    }
    assertThat(woken.by().get()).isNull();
    assertThat(woken.thread().getState()).isEqualTo(Thread.State.NEW);
  }

  private static Woken createdByWebApplication() throws Exception {
    var application = new CopyingLoader(AgentThreadTest.class.getClassLoader());
    var caller = application.copy(Caller.class).getMethod("call", Supplier.class);
    Supplier<Thread> makesThread = () -> AgentThread.of("usage-telemetry-test", () -> {});
    return new Woken((Thread) caller.invoke(null, makesThread), new WeakReference<>(application));
  }

  @Test
  void is_a_daemon_without_a_context_class_loader() {
    var thread = AgentThread.of("usage-telemetry-test", () -> {});

    assertThat(thread.getName()).isEqualTo("usage-telemetry-test");
    assertThat(thread.isDaemon()).isTrue();
    assertThat(thread.getPriority()).isEqualTo(Thread.MIN_PRIORITY);
    assertThat(thread.getContextClassLoader()).isNull();
  }

  @Test
  void inherits_no_thread_locals() throws Exception {
    var ofTheServer = new InheritableThreadLocal<String>();
    ofTheServer.set("a request");
    var inherited = new FutureTask<>(ofTheServer::get);
    AgentThread.of("usage-telemetry-test", inherited).start();
    assertThat(inherited.get()).isNull();
  }

  /**
   * Maven's exec:java waits for the threads of its group, and a test runner looks for leaks there.
   */
  @Test
  void is_not_in_the_hosts_thread_group() throws Exception {
    var group = new AtomicReference<ThreadGroup>();
    var host = new ThreadGroup("the host's");
    var starter =
        new Thread(
            host,
            () -> group.set(AgentThread.of("usage-telemetry-test", () -> {}).getThreadGroup()));
    starter.start();
    starter.join();

    assertThat(group.get()).isNotNull().extracting(ThreadGroup::getParent).isNull();
    assertThat(host.activeCount()).isZero();
  }

  @Test
  void does_not_call_the_servers_uncaught_exception_handler() throws Exception {
    var before = Thread.getDefaultUncaughtExceptionHandler();
    var heard = new AtomicReference<Throwable>();
    Thread.setDefaultUncaughtExceptionHandler((dying, failure) -> heard.set(failure));
    try {
      var thread =
          AgentThread.of(
              "usage-telemetry-test",
              () -> {
                throw new IllegalStateException("on purpose");
              });
      thread.start();
      thread.join();
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
    assertThat(heard.get()).isNull();
  }
}
