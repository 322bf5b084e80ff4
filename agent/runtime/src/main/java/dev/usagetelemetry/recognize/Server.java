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
 * for a few instructions and never waits inside, so that the later one wins.
 */
public final class Server {

  private final String profile;
  private final CapturedObjects captured = new CapturedObjects();

  /** Hooks that are in place, those whose method does not exist, and those that have fired. */
  private final List<Hook> placed = new CopyOnWriteArrayList<>();

  private final List<Hook> missed = new CopyOnWriteArrayList<>();
  private final List<Hook> fired = new CopyOnWriteArrayList<>();

  /** Why a hook was not placed although its method exists, by its slot. */
  private final Map<String, String> refusals = new ConcurrentHashMap<>(0);

  /**
   * The thread that has loaded the first of its classes, and the one that has signaled its start.
   */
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

  /** A server of which only a class has been seen so far. */
  public Server(String profile) {
    this.profile = profile;
  }

  /** The id of its profile. */
  public String profile() {
    return profile;
  }

  public CapturedObjects captured() {
    return captured;
  }

  /** Created when they are first needed: most starts weave no counter. */
  public synchronized Counters counters() {
    if (counters == null) {
      counters = new Counters();
    }
    return counters;
  }

  /** Whether a hook, or one that equals it, is in place. */
  boolean hasPlaced(Hook hook) {
    return placed.contains(hook);
  }

  /** Whether any hook of a capture is in place. */
  boolean hasPlaced(String slot) {
    return haveSlot(placed, slot);
  }

  /** A hook is in place. */
  public void recordPlaced(Hook hook) {
    if (firstThread == null && isOfThisProduct(hook)) {
      firstThread = new WeakReference<>(Thread.currentThread());
    }
    add(hook, placed);
  }

  /** The method of a hook does not exist; fields that depend on its capture are absent. */
  public void recordUnavailable(Hook hook) {
    add(hook, missed);
  }

  /** Notes why a hook will be unavailable although its method exists. */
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

  /** Whether the server's class exists, but not the method that would signal its start. */
  public boolean cannotDetectStart() {
    return lacksStartMethod() && !signalsStart(placed);
  }

  /** Whether a loaded class lacks the method that would signal its start. */
  boolean lacksStartMethod() {
    return signalsStart(missed);
  }

  /** Whether a hook is in place that would signal its start. */
  boolean awaitsStart() {
    for (var hook : placed) {
      if (hook.meaning() == Hook.Meaning.STARTED && couldBeDue(hook)) {
        return true;
      }
    }
    return false;
  }

  /** A hook with {@code after} is in a library, and says nothing without the one before it. */
  boolean couldBeDue(Hook hook) {
    return hook.requiredSlot().isEmpty() || haveSlot(placed, hook.requiredSlot());
  }

  /** False once all the ports that have made it a server are closed again; a worker needs none. */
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
   * A hook has fired. Returns whether it counts: a hook that must come after another one does not
   * count before it.
   */
  public boolean acceptSignal(Hook hook) {
    if (lacksOneBefore(hook)) {
      return false;
    }
    add(hook, fired);
    return true;
  }

  /** Whether the hook that has to come before this one, if any, has fired. */
  public boolean isDue(Hook hook) {
    return !lacksOneBefore(hook);
  }

  private boolean lacksOneBefore(Hook hook) {
    return !hook.requiredSlot().isEmpty() && !haveSlot(fired, hook.requiredSlot());
  }

  /** Whether a class has been woven that shows that this server may start. */
  boolean isSeen() {
    for (var hook : placed) {
      if (isOfThisProduct(hook) && hook.meaning() != Hook.Meaning.CONFIGURATION) {
        return true;
      }
    }
    return false;
  }

  /** Whether a class of this product is loaded, even one of a version that no hook fits. */
  public boolean isAtWork() {
    for (var hook : hooks()) {
      if (isOfThisProduct(hook)) {
        return true;
      }
    }
    return false;
  }

  /** Other servers may have the class of a counter, or of a hook that comes after another. */
  static boolean isOfThisProduct(Hook hook) {
    return hook.requiredSlot().isEmpty() && !hook.counts();
  }

  /** Those whose class is loaded, with or without their method. */
  List<Hook> hooks() {
    var all = new ArrayList<>(placed);
    all.addAll(missed);
    return all;
  }

  /** The hooks for the configuration of applications whose class is loaded. */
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

  /** The hooks whose class is loaded, but lacks their method. */
  List<Hook> missed() {
    return missed;
  }

  /** Whether a hook's capture has been taken, by this hook or by another. */
  public boolean hasCaptured(Hook hook) {
    return haveSlot(fired, hook.slot());
  }

  /** Notes which code has started it, from the stack of the thread that signals its first start. */
  public void recordStarters(StackTraceElement[] stack) {
    var classes = new ArrayList<String>(stack.length);
    for (var frame : stack) {
      classes.add(frame.getClassName());
    }
    starters = classes;
    startingThread = new WeakReference<>(Thread.currentThread());
  }

  /** The names of the classes that have started it; none before its start. */
  List<String> starters() {
    return starters;
  }

  /** The living threads that have had a part in its start. */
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

  /** Whether it has started and not stopped since. */
  public boolean isRunning() {
    return everStarted && !stopped;
  }

  /** Whether this one has started, and the other later or never. */
  boolean startedBefore(Server other) {
    return everStarted && (!other.everStarted || startedAt - other.startedAt < 0);
  }

  /** Nanoseconds since the latest start, negative if none was seen. */
  public long uptimeNanos() {
    return everStarted ? System.nanoTime() - startedAt : -1;
  }

  /** Nanoseconds since the first start, 0 before it. */
  public long nanosSinceFirstStart() {
    return everStarted ? System.nanoTime() - firstStartedAt : 0;
  }

  /**
   * The started hook fired. After a stop, this is a restart within the JVM. While the server runs,
   * it has only created one of its parts again, as ZooKeeper does after each election, so nothing
   * changes.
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

  /** The process is a service without a port, since this value of {@link System#nanoTime}. */
  public void startedAsWorker(long nanos) {
    isWorker = true;
    started(nanos);
  }

  /** Whether it counts by its age and its service label, without a port. */
  public boolean isWorker() {
    return isWorker;
  }

  /** Keeps the latest one, in case this process turns out to be a worker. */
  public void recordDeclinedStart(DeclinedStart start) {
    declined = start;
  }

  /** Takes a declined start for the real one, if its method is still running. */
  void acceptDeclinedStart() {
    var start = declined;
    if (start != null && !everStarted && start.goesOn() && acceptSignal(start.hook())) {
      start.keepIn(captured);
      started(start.nanos());
    }
  }

  /** A stopping hook fired, or the JVM is shutting down; both may happen, and more than once. */
  public synchronized void stopping() {
    stopped = true;
    var running = loop;
    if (running != null) {
      running.serverStopped();
    }
  }

  /** From now on the loop hears of starts and stops, and of a stop that has already happened. */
  public synchronized void setLoop(TelemetryLoop loop) {
    this.loop = loop;
    if (stopped) {
      loop.serverStopped();
    }
  }
}
