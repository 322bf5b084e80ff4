package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.schedule.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which server reports for this JVM. Several profiles may recognize one JVM, such as a
 * product and the container in it. Of those that have started, the one that contains the others
 * reports, else the one with the highest rank, else the one that started first. A component alone
 * never reports.
 *
 * <p>Parts start before the products that contain them. So if a class of a higher product has been
 * woven but that product has not started yet, it gets a minute after the part's start. Nothing is
 * disclosed in that time.
 *
 * @param brandedFor ids of the profiles that a vendor's jar is for; empty: for all
 */
public record Precedence(
    Profiles profiles, Map<String, Server> servers, List<String> brandedFor, Ticker ticker) {

  private static final long PATIENCE = Duration.ofSeconds(60).toNanos();
  private static final long PATIENCE_OF_THE_UNKNOWN = Duration.ofMinutes(10).toNanos();
  private static final long LOOK_AGAIN = Duration.ofSeconds(1).toNanos();

  /** The server that reports for this JVM. */
  public record Chosen(Server server, Head head) {

    private boolean comesBefore(Chosen other) {
      return head.outranks(other.head)
          || (!other.head.outranks(head) && server.startedBefore(other.server));
    }
  }

  /**
   * Waits for the highest server that can be expected.
   *
   * @param notStarted receives, once, the product that a vendor's jar was made for, if its classes
   *     have been there for a minute but its start has not been seen
   */
  public Chosen choose(Consumer<String> notStarted) throws IOException {
    var begin = Ticker.NEVER;
    var mayTell = ticker.nanos() + PATIENCE;
    while (true) {
      var started = highest(true);
      if (started == null || started.head().rank() == Rank.COMPONENT) {
        var expected = mayTell == Ticker.NEVER ? null : brandedAndSeen();
        if (expected != null && ticker.nanos() >= mayTell) {
          notStarted.accept(expected);
          mayTell = Ticker.NEVER;
        }
        // Every further start of a server unparks this thread.
        ticker.parkUntil(expected == null ? Ticker.NEVER : mayTell);
        continue;
      }
      begin = Math.min(begin, ticker.nanos());
      var end = begin + patience(started);
      if (ticker.nanos() >= end) {
        return started;
      }
      ticker.parkUntil(Math.min(end, ticker.nanos() + LOOK_AGAIN));
    }
  }

  /** The product of a vendor's jar whose classes are there; null without such a product. */
  private @Nullable String brandedAndSeen() throws IOException {
    for (var id : brandedFor) {
      if (servers.containsKey(id)) {
        return profiles.head(id).product();
      }
    }
    return null;
  }

  /**
   * How long to wait for a higher server. A server that only the settings name must always run for
   * a minute, and waits longer if a known server may still start.
   */
  private long patience(Chosen started) throws IOException {
    var isExpected = isHigherExpected(started);
    if (started.head().rank() == Rank.UNKNOWN) {
      return isExpected ? PATIENCE_OF_THE_UNKNOWN : PATIENCE;
    }
    return isExpected ? PATIENCE : 0;
  }

  /** Whether a class has been woven of a server that would report instead of this one. */
  private boolean isHigherExpected(Chosen than) throws IOException {
    var seen = highest(false);
    return seen != null && seen.head().outranks(than.head());
  }

  /** The highest known server, started or not; null if there is none. */
  public @Nullable Chosen highestKnown() throws IOException {
    var started = highest(true);
    return started == null ? highest(false) : started;
  }

  private @Nullable Chosen highest(boolean onlyStarted) throws IOException {
    @Nullable Chosen highest = null;
    for (var server : servers.values()) {
      if (mayReport(server) && (onlyStarted ? server.hasEverStarted() : server.isSeen())) {
        var candidate = new Chosen(server, profiles.head(server.profile()));
        if (highest == null || candidate.comesBefore(highest)) {
          highest = candidate;
        }
      }
    }
    return highest;
  }

  /** A vendor's jar reports only for the products that it was made for. */
  private boolean mayReport(Server server) {
    return brandedFor.isEmpty() || brandedFor.contains(server.profile());
  }
}
