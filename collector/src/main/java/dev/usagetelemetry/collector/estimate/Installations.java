package dev.usagetelemetry.collector.estimate;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.identity.NodeIdentity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Counts installations in spans of days. Most have ids that outlive a restart. The others can only
 * be counted on each day.
 */
public final class Installations {

  private final DaySpan data;
  private final Map<Population, JoinedIds> named = new EnumMap<>(Population.class);
  private final NamelessNodes nameless;

  /**
   * Reads the messages.
   *
   * @param data the days that count
   * @param spans to count, besides each day
   */
  public Installations(
      Connection connection, NodeIdentity identity, DaySpan data, List<DaySpan> spans)
      throws SQLException {
    this.data = data;
    this.nameless = new NamelessNodes(connection, identity, data);
    for (var who : Population.values()) {
      named.put(who, new JoinedIds());
    }
    for (var ids : data.byIds()) {
      var parts = new ArrayList<>(ids.eachDay());
      for (var span : spans) {
        span.and(ids).filter(part -> !parts.contains(part)).ifPresent(parts::add);
      }
      var presence = new Presence(connection, identity, ids);
      for (var joined : named.entrySet()) {
        var who = joined.getKey();
        joined.getValue().add(presence.in(parts, who), presence.starts(who));
      }
    }
  }

  /** Whether most have ids. If not, a span of several days gives a range. */
  public boolean areNamed() {
    var days = data.eachDay();
    return days.stream().mapToDouble(day -> named(day, Population.EVERYBODY)).sum()
        > days.stream().mapToDouble(day -> nameless.on(day.from())).sum();
  }

  /**
   * How many there were.
   *
   * @param span one of those given, or a day
   * @param who whom to count; without ids, everybody counts, since nothing tells tests apart
   */
  public Estimate in(DaySpan span, Population who) {
    var withIds = 0.0;
    var withoutIds = 0.0;
    var busiest = 0.0;
    for (var day : span.eachDay()) {
      var ofDay = named(day, Population.EVERYBODY);
      var others = nameless.on(day.from());
      withIds += ofDay;
      withoutIds += others;
      busiest = Math.max(busiest, ofDay + others);
    }
    if (areNamed() && withIds > 0) {
      // The few without an id come and go as the others do.
      var all = named(span, who) * (1 + withoutIds / withIds);
      return Estimate.of(all, all);
    }
    return Estimate.of(busiest, named(span, Population.EVERYBODY) + nameless.atMostIn(span));
  }

  private double named(DaySpan span, Population who) {
    // After one day, nobody has been seen on another one.
    return requireNonNull(named.get(data.days() == 1 ? Population.EVERYBODY : who)).in(span);
  }
}
