package dev.usagetelemetry.collector.intake;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Remembers the latest refused message of each HTTP status for a day, for the private page. */
public final class RecentRefusals {

  /** A server sends daily, so a cause that remains keeps its refusal on the page. */
  private static final Duration RETENTION = Duration.ofHours(25);

  /**
   * One refusal.
   *
   * @param time cut to the minute, so that a repeated refusal changes the page only once a minute
   * @param advice the cause and its remedy, which quote nothing of the request but a valid product
   *     id
   */
  public record Refusal(Instant time, int status, String advice) {}

  private final Clock clock;
  private final Map<Integer, Refusal> byStatus = new ConcurrentSkipListMap<>();

  public RecentRefusals(Clock clock) {
    this.clock = clock;
  }

  public void add(int status, String advice) {
    byStatus.put(
        status, new Refusal(clock.instant().truncatedTo(ChronoUnit.MINUTES), status, advice));
  }

  public List<Refusal> list() {
    var oldest = clock.instant().minus(RETENTION);
    return byStatus.values().stream().filter(each -> each.time().isAfter(oldest)).toList();
  }
}
