package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.estimate.Presence.Seen;
import dev.usagetelemetry.collector.estimate.Presence.Starts;
import dev.usagetelemetry.collector.population.DaySpan;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts installations in spans of days in which all ids may change, with nothing that links an old
 * id to a new one. So the days before and after the change are counted apart, and then joined: a
 * node that has been up for longer than its id exists was there before.
 */
final class JoinedIds {

  private final Map<DaySpan, Seen> parts = new HashMap<>();
  private Starts starts = new Starts(0, 0);

  /** Adds spans in which no id changes, and what started in all of them. */
  void add(Map<DaySpan, Seen> more, Starts started) {
    parts.putAll(more);
    starts = starts.plus(started);
  }

  /**
   * How many there were. Those that started after a change are added to those before it; or those
   * that left before it, to those after it. A silent node is missing from one of the sums, so the
   * higher one is right.
   *
   * @param span of which each part was added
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

  /** The part of starts that are of a new installation. The others are restarts. */
  private double isNew() {
    var all = starts.unknown() + starts.known();
    return all == 0 ? 1 : starts.unknown() / all;
  }
}
