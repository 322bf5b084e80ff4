package dev.usagetelemetry.recognize;

import dev.usagetelemetry.schedule.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Blocks the agent's thread until the {@link ServerChoice} is final. Each start of a server unparks
 * that thread, so a wait without a deadline is safe. All times are nanoseconds of the ticker.
 */
public final class ChoiceWaiter {

  private static final long POLL_INTERVAL = Duration.ofSeconds(1).toNanos();

  /** Longer, because a look at a thread's stack briefly pauses that thread. */
  private static final long THREAD_POLL_INTERVAL = Duration.ofSeconds(10).toNanos();

  private final ServerChoice choice;
  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final @Nullable InheritedStart inherited;
  private final Ticker ticker;
  private @Nullable Platforms platforms;
  private @Nullable ServingTime portTime;

  /**
   * Creates a waiter for one choice.
   *
   * @param inherited starts the products of short profiles; null if there is no such profile
   */
  public ChoiceWaiter(
      ServerChoice choice,
      Profiles profiles,
      Map<String, Server> servers,
      @Nullable InheritedStart inherited,
      Ticker ticker) {
    this.choice = choice;
    this.profiles = profiles;
    this.servers = servers;
    this.inherited = inherited;
    this.ticker = ticker;
  }

  /**
   * Waits until a server that may report has started, and returns true. Returns false if an
   * expected start is overdue, so that the caller can log that before it goes on to {@link
   * #awaitChoice}. A start is overdue after a minute, or after half an hour while a thread is
   * starting a server.
   */
  public boolean awaitStart() throws IOException {
    var begin = ticker.nanos();
    var due = begin + GracePeriod.USUAL.nanos();
    while (true) {
      awaitInheritedStart();
      if (choice.best() != null) {
        return true;
      }
      var isExpected = choice.isStartExpected();
      if (isExpected && ticker.nanos() >= due) {
        if (!isBetterStillStarting(null, begin)) {
          return choice.best() != null;
        }
        due = ticker.nanos() + THREAD_POLL_INTERVAL;
      }
      ticker.parkUntil(isExpected ? due : Ticker.NEVER);
    }
  }

  /**
   * Waits until the grace period of the best server is over, and returns that server. The period
   * counts from the first start of a server that may report, so that the waits for a chain of
   * embedded servers do not add up. It begins anew when a guess is replaced.
   */
  public Server awaitChoice() throws IOException {
    var waitingSince = Ticker.NEVER;
    @Nullable Server previous = null;
    while (true) {
      awaitInheritedStart();
      var best = choice.bestWithPortlessFrameworks();
      if (previous != null && previous != best && choice.isGuess(previous)) {
        waitingSince = Ticker.NEVER;
      }
      previous = best;
      if (best == null) {
        ticker.parkUntil(Ticker.NEVER);
        continue;
      }
      // A service without a port has run for a minute before it counts as started.
      var alreadyWaited = best.isWorker() ? GracePeriod.USUAL.nanos() : 0;
      waitingSince = Math.min(waitingSince, ticker.nanos() - alreadyWaited);
      // The wait also ends when a better server has just started, so confirm the choice.
      if (isWaitOverOrPark(best, waitingSince) && best == choice.best()) {
        return best;
      }
    }
  }

  /** Returns true if no better server is awaited. Otherwise parks until the next look is due. */
  private boolean isWaitOverOrPark(Server best, long waitingSince) throws IOException {
    var grace = choice.gracePeriodOf(best);
    if (grace == GracePeriod.NONE) {
      return true;
    } else if (grace == GracePeriod.TRIAL && !hasPortStayedOpen()) {
      grace = GracePeriod.USUAL;
    }
    var endOfGrace = waitingSince + grace.nanos();
    if (ticker.nanos() < endOfGrace) {
      ticker.parkUntil(Math.min(endOfGrace, ticker.nanos() + POLL_INTERVAL));
      return false;
    } else if (isBetterStillStarting(best, waitingSince)) {
      ticker.parkUntil(ticker.nanos() + THREAD_POLL_INTERVAL);
      return false;
    }
    return true;
  }

  private boolean isBetterStillStarting(@Nullable Server best, long waitingSince)
      throws IOException {
    return ticker.nanos() < waitingSince + GracePeriod.WHILE_STARTING.nanos()
        && choice.isBetterStarting(best);
  }

  /** Waits while the product of a short profile is about to start with its platform or its port. */
  private void awaitInheritedStart() throws IOException {
    var begin = ticker.nanos();
    while (inherited != null && inherited.poll(ticker.nanos())) {
      var isSlow = ticker.nanos() >= begin + GracePeriod.USUAL.nanos();
      ticker.parkUntil(ticker.nanos() + (isSlow ? THREAD_POLL_INTERVAL : POLL_INTERVAL));
    }
  }

  private boolean hasPortStayedOpen() throws IOException {
    // Only a trial needs these two classes, so other starts do not load them.
    if (platforms == null || portTime == null) {
      platforms = new Platforms(profiles, servers);
      portTime = new ServingTime();
    }
    return portTime.check(platforms.listener(), ticker.nanos()) >= ServingTime.STEADY;
  }
}
