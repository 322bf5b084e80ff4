package dev.usagetelemetry.recognize;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.capture.Counters;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.schedule.TelemetryLoop;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server product in this JVM, as reported by its hooks. The server's threads
 * change it.
 *
 * <p>A start and a stop may come at the same time from two threads. Each holds this object's lock
 * for a few instructions and never waits inside, so that the later event wins.
 */
public final class Server {

  private final String profile;
  private final CapturedObjects captured = new CapturedObjects();

  private final List<Hook> placed = new CopyOnWriteArrayList<>();

  /**
   * The hooks whose class is loaded, but that could not be placed, usually because the class lacks
   * their method.
   */
  private final List<Hook> missed = new CopyOnWriteArrayList<>();

  private final List<Hook> fired = new CopyOnWriteArrayList<>();

  /** Why a hook was not placed although its method exists, by the name of its capture. */
  private final Map<String, String> refusals = new ConcurrentHashMap<>(0);

  private volatile @Nullable WeakReference<Thread> firstThread;

  private volatile @Nullable WeakReference<Thread> startingThread;

  private volatile List<String> starters = List.of();
  private volatile @Nullable DeclinedStart declined;
  private volatile boolean isWorker;
  private volatile boolean everStarted;
  private volatile boolean stopped;
  private volatile long startedAt;
  private volatile long firstStartedAt;
  private @Nullable Counters counters;
  private volatile @Nullable TelemetryLoop loop;

  public Server(String profile) {
    this.profile = profile;
  }

  /** Returns the id of the server's profile. */
  public String profile() {
    return profile;
  }

  public CapturedObjects captured() {
    return captured;
  }

  /**
   * Returns the server's counters. They are created lazily, since most server starts instrument no
   * counter.
   */
  public synchronized Counters counters() {
    if (counters == null) {
      counters = new Counters();
    }
    return counters;
  }

  boolean hasPlaced(Hook hook) {
    return placed.contains(hook);
  }

  boolean hasPlaced(String slot) {
    return haveSlot(placed, slot);
  }

  public void recordPlaced(Hook hook) {
    if (firstThread == null && isOfThisProduct(hook)) {
      firstThread = new WeakReference<>(Thread.currentThread());
    }
    add(hook, placed);
  }

  /**
   * Records that a hook's method does not exist, so that fields which depend on its capture are
   * absent.
   */
  public void recordUnavailable(Hook hook) {
    add(hook, missed);
  }

  public void recordRefusal(Hook hook, String why) {
    refusals.put(hook.slot(), why);
  }

  String whyMissed(Hook hook) {
    return refusals.getOrDefault(hook.slot(), "this version does not have it");
  }

  private static void add(Hook hook, List<Hook> to) {
    if (!hook.isIn(to)) {
      to.add(hook);
    }
  }

  /**
   * Returns whether a loaded class lacks the method that would signal the server's start, and no
   * other hook for the start is in place.
   */
  public boolean cannotDetectStart() {
    return lacksStartMethod() && !signalsStart(placed);
  }

  boolean lacksStartMethod() {
    return signalsStart(missed);
  }

  /** Returns whether a hook is in place that would signal the server's start. */
  boolean awaitsStart() {
    for (var hook : placed) {
      if (hook.meaning() == Hook.Meaning.STARTED && couldBeDue(hook)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a hook's calls can ever be accepted. That is false only if the hook must come
   * {@code after} another hook that is not in place.
   */
  boolean couldBeDue(Hook hook) {
    return hook.requiredSlot().isEmpty() || haveSlot(placed, hook.requiredSlot());
  }

  /**
   * Returns whether the server has signaled a start and, if its hook tracks listening sockets, one
   * of them is still open. Always true for a labeled service without a port.
   */
  boolean stillServes() {
    for (var hook : fired) {
      if (hook.meaning() == Hook.Meaning.STARTED
          && (hook.effect() != Hook.Effect.KEEP_ALL || !captured.all(hook.slot()).isEmpty())) {
        return true;
      }
    }
    return isWorker;
  }

  private static boolean signalsStart(List<Hook> hooks) {
    for (var hook : hooks) {
      if (hook.meaning() == Hook.Meaning.STARTED) {
        return true;
      }
    }
    return false;
  }

  private static boolean haveSlot(List<Hook> hooks, String slot) {
    for (var hook : hooks) {
      if (hook.slot().equals(slot)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Records that a hook has fired and returns true. Returns false and records nothing if the hook
   * must come after another hook that has not fired yet.
   */
  public boolean acceptSignal(Hook hook) {
    if (lacksOneBefore(hook)) {
      return false;
    }
    add(hook, fired);
    return true;
  }

  /**
   * Returns whether a hook's calls are accepted yet: the hook that must fire before it, if any, has
   * fired.
   */
  public boolean isDue(Hook hook) {
    return !lacksOneBefore(hook);
  }

  private boolean lacksOneBefore(Hook hook) {
    return !hook.requiredSlot().isEmpty() && !haveSlot(fired, hook.requiredSlot());
  }

  /**
   * Returns whether a class was instrumented which shows that this server may be about to start.
   */
  boolean isSeen() {
    for (var hook : placed) {
      if (isOfThisProduct(hook) && hook.meaning() != Hook.Meaning.CONFIGURATION) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a class of this product is loaded, even if no hook fits its version. */
  public boolean hasLoadedCode() {
    for (var hook : hooks()) {
      if (isOfThisProduct(hook)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether loading a hook's class shows that the product is present. The class of a
   * counter, or of a hook that comes after another hook, may be in other servers too.
   */
  static boolean isOfThisProduct(Hook hook) {
    return hook.requiredSlot().isEmpty() && !hook.counts();
  }

  List<Hook> hooks() {
    var all = new ArrayList<>(placed);
    all.addAll(missed);
    return all;
  }

  /** Returns the hooks that capture an application's configuration, and whose class is loaded. */
  public List<Hook> configurationHooks() {
    var hooks = new ArrayList<Hook>(0);
    for (var hook : hooks()) {
      if (hook.capturesConfiguration() && !hook.isIn(hooks)) {
        hooks.add(hook);
      }
    }
    return hooks;
  }

  boolean hasFired(Hook hook) {
    return fired.contains(hook);
  }

  List<Hook> missed() {
    return missed;
  }

  /** Returns whether this hook, or another hook of the same capture, has fired. */
  public boolean hasCaptured(Hook hook) {
    return haveSlot(fired, hook.slot());
  }

  /**
   * Records which classes have started the server, from the stack of the thread that signals its
   * first start.
   */
  public void recordStarters(StackTraceElement[] stack) {
    var classes = new ArrayList<String>(stack.length);
    for (var frame : stack) {
      classes.add(frame.getClassName());
    }
    starters = classes;
    startingThread = new WeakReference<>(Thread.currentThread());
  }

  /** Returns the class names on the stack when the server first started; none before its start. */
  List<String> starters() {
    return starters;
  }

  /**
   * Returns the threads that loaded the server's first hooked class or signaled its first start,
   * unless they were garbage collected.
   */
  List<Thread> threads() {
    var threads = new ArrayList<Thread>(2);
    for (var reference : Arrays.asList(firstThread, startingThread)) {
      var thread = reference == null ? null : reference.get();
      if (thread != null) {
        threads.add(thread);
      }
    }
    return threads;
  }

  public boolean hasEverStarted() {
    return everStarted;
  }

  public boolean isRunning() {
    return everStarted && !stopped;
  }

  boolean startedBefore(Server other) {
    return everStarted && (!other.everStarted || startedAt - other.startedAt < 0);
  }

  /** Returns nanoseconds since the latest start, negative if none was seen. */
  public long uptimeNanos() {
    return everStarted ? System.nanoTime() - startedAt : -1;
  }

  /** Returns nanoseconds since the first start, 0 before it. */
  public long nanosSinceFirstStart() {
    return everStarted ? System.nanoTime() - firstStartedAt : 0;
  }

  /**
   * Records that the hook for the server's start has fired. After a stop, this is a restart within
   * the JVM. While the server runs, nothing changes: it has only created one of its parts again, as
   * ZooKeeper does after each election.
   */
  public void started() {
    started(System.nanoTime());
  }

  private synchronized void started(long nanos) {
    if (everStarted && !stopped) {
      return;
    }
    startedAt = nanos;
    firstStartedAt = everStarted ? firstStartedAt : startedAt;
    everStarted = true;
    stopped = false;
    var running = loop;
    if (running != null) {
      running.serverStarted();
    }
  }

  /**
   * Records that the process is a worker (a service without a port) that started at this value of
   * {@link System#nanoTime}.
   */
  public void startedAsWorker(long nanos) {
    isWorker = true;
    started(nanos);
  }

  /**
   * Returns whether the process has no port, and counts as a server because of its age and its
   * service label.
   */
  public boolean isWorker() {
    return isWorker;
  }

  /**
   * Stores the latest start that a hook's condition rejected, in case this process turns out to be
   * a worker (a service without a port).
   */
  public void recordDeclinedStart(DeclinedStart start) {
    declined = start;
  }

  /**
   * Counts the server as started if it never has and the method of a start hook still runs,
   * although the hook's condition (such as having a port) rejected that call.
   */
  void acceptDeclinedStart() {
    var start = declined;
    if (start != null && !everStarted && start.goesOn() && acceptSignal(start.hook())) {
      start.keepIn(captured);
      started(start.nanos());
    }
  }

  /**
   * Records that a stopping hook fired or that the JVM is shutting down. Both may happen, and more
   * than once.
   */
  public synchronized void stopping() {
    stopped = true;
    var running = loop;
    if (running != null) {
      running.serverStopped();
    }
  }

  /**
   * Sets the reporting loop, which is notified of starts and stops from now on, and of a stop that
   * has already happened.
   */
  public synchronized void setLoop(TelemetryLoop loop) {
    this.loop = loop;
    if (stopped) {
      loop.serverStopped();
    }
  }
}
