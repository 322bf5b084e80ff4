package dev.usagetelemetry.collector.estimate;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Counts installations in spans of days. Most have ids that outlive a restart. The others can only
 * be counted on each day.
 */
public final class Installations {

  private final DaySpan data;
  private final Map<Population, JoinedIds> named = new EnumMap<>(Population.class);
  private final NamelessNodes fewest;
  private final NamelessNodes most;
  private final boolean areNamed;

  /**
   * Reads the messages.
   *
   * @param spans to count, besides each day
   */
  public Installations(Messages messages, List<DaySpan> spans) throws SQLException {
    this.data = messages.span();
    var nameless = NamelessNodes.read(messages);
    this.fewest = nameless.fewest();
    this.most = nameless.most();
    for (var population : Population.values()) {
      named.put(population, new JoinedIds());
    }
    for (var ids : data.byIds()) {
      var parts = new ArrayList<>(ids.eachDay());
      for (var span : spans) {
        span.and(ids).ifPresent(parts::add);
      }
      var presence = new Presence(messages, ids, parts);
      for (var joined : named.entrySet()) {
        var population = joined.getKey();
        joined.getValue().add(presence.seen(population), presence.starts(population));
      }
    }
    var withIds = sum(data, day -> named(day, Population.IN_USE));
    var without = sum(data, day -> most.on(day.from(), Population.IN_USE));
    this.areNamed = without == 0 || withIds > without;
  }

  /** Whether most have ids. If not, a span of several days gives a range. */
  public boolean areNamed() {
    return areNamed;
  }

  /**
   * How many there were.
   *
   * @param span one of those given, or a day
   * @param population whom to count. Short-lived ones count with the span's busiest day, except in
   *     the upper end of a range, which takes each for a new installation
   */
  public Estimate in(DaySpan span, Population population) {
    if (areNamed) {
      return Estimate.of(byIds(span, population, fewest), byIds(span, population, most));
    }
    if (span.days() == 1) {
      return Estimate.of(on(span, population, fewest), on(span, population, most));
    }
    var busiest =
        span.eachDay().stream()
            .mapToDouble(day -> named(day, population) + fewest.atLeastOn(day.from()))
            .max()
            .orElse(0);
    return Estimate.of(busiest, named(span, Population.EVERYBODY) + most.atMostIn(span));
  }

  private double on(DaySpan day, Population population, NamelessNodes nameless) {
    return named(day, population) + nameless.on(day.from(), population);
  }

  /** The few without an id are taken to come and go as the others do. */
  private double byIds(DaySpan span, Population population, NamelessNodes nameless) {
    var withIds = sum(span, day -> named(day, Population.IN_USE));
    var inUse = sum(span, day -> nameless.on(day.from(), Population.IN_USE));
    var shortLived =
        span.eachDay().stream()
            .mapToDouble(
                day -> on(day, population, nameless) - on(day, Population.IN_USE, nameless))
            .max()
            .orElse(0);
    var growth = withIds == 0 ? 1.0 / span.days() : named(span, Population.IN_USE) / withIds;
    return named(span, Population.IN_USE) + inUse * growth + shortLived;
  }

  private static double sum(DaySpan span, ToDoubleFunction<DaySpan> ofDay) {
    return span.eachDay().stream().mapToDouble(ofDay).sum();
  }

  private double named(DaySpan span, Population population) {
    // After one day, nobody has been seen on another one.
    return requireNonNull(named.get(data.days() == 1 ? Population.EVERYBODY : population)).in(span);
  }
}
