package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.estimate.Presence.Seen;
import dev.usagetelemetry.collector.estimate.Presence.Starts;
import dev.usagetelemetry.collector.population.DaySpan;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts installations in a span of days during which all ids may change. Nothing links an old id
 * to a new id, so the days before and after the change are counted separately and then combined. A
 * node whose uptime reaches back before the change must have been there before.
 */
final class JoinedIds {

  private final Map<DaySpan, Seen> parts = new HashMap<>();
  private Starts starts = new Starts(0, 0);

  /**
   * Adds the counts of one period in which ids stay the same: the installations seen in each span,
   * and all server starts.
   */
  void add(Map<DaySpan, Seen> more, Starts started) {
    parts.putAll(more);
    starts = starts.plus(started);
  }

  /**
   * Returns the number of installations in a span. Across a change of all ids, it takes the higher
   * of two sums, because a node that skipped reports is missing from one: those seen before the
   * change plus those started after it, or those seen after it plus those that left before.
   *
   * @param span a span whose part in each id period was passed to {@link #add}
   */
  double in(DaySpan span) {
    var joined = 0.0;
    var gone = 0.0;
    for (var part : span.byIds()) {
      var next = parts.getOrDefault(part, Seen.NOTHING);
      var started = next.started() + isNew() * next.startedAtOnce();
      joined = Math.max(joined + started, next.seen() + gone);
      gone += next.gone();
    }
    return joined;
  }

  /**
   * Returns the fraction of server starts that are new installations rather than restarts, or 1 if
   * there were no starts.
   */
  private double isNew() {
    var all = starts.unknown() + starts.known();
    return all == 0 ? 1 : starts.unknown() / all;
  }
}
