package dev.usagetelemetry.capture;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether a product's server runs. Hooks, platforms and ports tell this class, and it tells
 * the captures and the code that holds their objects.
 *
 * <p>A run is <i>new</i> until its first start, and then <i>running</i>. A stop makes it
 * <i>stopped</i> until the next start. It is <i>idle</i> once the last server has left a set that
 * means {@code started}: the captures take that for a stop, but the product has not said that it
 * stops, so it still counts as running. The JVM's shutdown has <i>ended</i> the run for good.
 *
 * <p>This object's lock guards every transition, with what the captures and their holder do at it.
 * So if a start and a stop race, the later one wins. Times are values of {@link System#nanoTime}.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class ServerRun {

  private enum State {
    NEW,
    RUNNING,
    IDLE,
    STOPPED,
    ENDED
  }

  private final CapturedObjects objects;
  private volatile State state = State.NEW;
  private volatile boolean hasEverStarted;
  private boolean mayHaveRestarted;
  private volatile long startedAt;
  private volatile long firstStartedAt;
  private volatile @Nullable HeldCaptures holder;

  /** The moment that divides the objects from before the start from those after it. */
  private long servingSince;

  private volatile long firstServingSince;

  private final AtomicInteger generation = new AtomicInteger();

  ServerRun(CapturedObjects objects) {
    this.objects = objects;
  }

  /**
   * Records a start, and returns whether the server was not running before. A running server has
   * only recreated a part, as ZooKeeper does after each election.
   *
   * @param since when the server began to serve. That is before {@code now} if the start was
   *     noticed late, as for a port that has to stay open for some seconds.
   */
  public synchronized boolean start(long now, long since) {
    var before = state;
    mayHaveRestarted |= isPaused();
    if (before == State.RUNNING || before == State.ENDED) {
      return false;
    } else if (!hasEverStarted) {
      firstStartedAt = now;
      firstServingSince = since;
      objects.loaders().recordFirstStart();
    }
    startedAt = before == State.IDLE ? startedAt : now;
    servingSince = since;
    hasEverStarted = true;
    state = State.RUNNING;
    for (var capture : objects.captures()) {
      capture.started(since);
    }
    var known = holder;
    if (known != null) {
      known.started(before != State.NEW);
    }
    return before != State.IDLE;
  }

  /**
   * Records that a capture that means {@code started} has fired again, maybe after an unseen stop.
   */
  public synchronized void recordRepeatedStart() {
    mayHaveRestarted = true;
  }

  /**
   * Prepares the restart of a short profile's product behind a platform that has kept serving. The
   * product's first hook starts it, so it builds all its other objects after that start.
   */
  public synchronized void expectObjectsAfterStart() {
    for (var capture : objects.captures()) {
      capture.forgetOrder();
    }
  }

  /**
   * Records that a server stops. Before the first start, that ends a start that has failed.
   *
   * @param server the instance that stops; null or an object of another class means that all stop
   */
  public synchronized void stop(@Nullable Object server) {
    var known = holder;
    var reported = objects.queue().reported();
    var successor = objects.queue().successorAtStopOf(server);
    if (successor == null) {
      // Some programs call their stop method before they have built anything.
      if (state != State.ENDED && (state != State.NEW || known != null)) {
        pause(State.STOPPED);
      }
    } else if (successor != reported) {
      generation.incrementAndGet();
      for (var capture : objects.captures()) {
        capture.takenOver();
      }
      if (known != null) {
        known.takenOver(successor);
      }
    }
  }

  /** Records that an {@code until} hook has taken this object out of a set. */
  public void leave(String slot, Object server) {
    var known = holder;
    if (known != null && known.hasServersIn(slot)) {
      synchronized (this) {
        if (known.removeWasLast(slot, server) && isServing()) {
          pause(State.IDLE);
        }
      }
    }
  }

  /** Records that the JVM is shutting down. */
  public synchronized void end() {
    pause(State.ENDED);
  }

  private void pause(State next) {
    var wasPaused = isPaused();
    // After a start that has failed, every object came before the start.
    var since = isServing() ? servingSince : System.nanoTime();
    state = next;
    if (!wasPaused) {
      generation.incrementAndGet();
      for (var capture : objects.captures()) {
        capture.stopped(since);
      }
      var known = holder;
      if (known != null) {
        known.stopped();
      }
    }
  }

  /**
   * Returns the number of the current generation, which begins at 0. Each stop of the reported
   * server begins a new generation, so an object of an older one was captured for an older server.
   */
  int generation() {
    return generation.get();
  }

  /** Returns whether the server has started, and first began to serve after this time. */
  boolean hasFirstServedAfter(long time) {
    return hasEverStarted && firstServingSince - time > 0;
  }

  @Nullable HeldCaptures holder() {
    return holder;
  }

  void setHolder(HeldCaptures holder) {
    this.holder = holder;
  }

  /** Returns whether a new object comes after the start. */
  boolean isServing() {
    return state == State.RUNNING;
  }

  /** Returns whether the captures have been told of a stop, and of no start since. */
  boolean isPaused() {
    var now = state;
    return now != State.NEW && now != State.RUNNING;
  }

  /** Returns whether a start has followed a stop, or has been repeated. */
  boolean mayHaveRestarted() {
    return mayHaveRestarted;
  }

  public boolean isRunning() {
    var now = state;
    return now == State.RUNNING || now == State.IDLE;
  }

  public boolean hasEverStarted() {
    return hasEverStarted;
  }

  public long startedAt() {
    return startedAt;
  }

  public long firstStartedAt() {
    return firstStartedAt;
  }
}
