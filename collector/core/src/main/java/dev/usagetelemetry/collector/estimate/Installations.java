package dev.usagetelemetry.collector.estimate;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.time.LocalDate;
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

  /**
   * Returns the active installations that are not short-lived. Without ids, a server that has just
   * restarted looks short-lived, and only the estimates of the days know how many such servers
   * there are.
   */
  public Estimate lasting(ActiveInstallations active) {
    var all = Estimate.of(active.all().atLeast(), active.all().atMost());
    var atLeast = active.all().atLeast() - active.shortLived().atLeast();
    var atMost = active.all().atMost() - active.shortLived().atMost();
    if (!areNamed) {
      for (var day : active.week().and(data).map(DaySpan::eachDay).orElse(List.of())) {
        var estimate = in(day, Population.IN_USE);
        atLeast = Math.max(atLeast, (double) Math.min(all.atLeast(), estimate.atLeast()));
        atMost = Math.max(atMost, (double) Math.min(all.atMost(), estimate.atMost()));
      }
    }
    return Estimate.of(atLeast, atMost);
  }

  /**
   * Returns the factor that scales a sum over some messages of a day to that day's installations.
   * Without ids, the sum lacks the servers that have just restarted, which are taken to be like the
   * others.
   *
   * @param summed the installations that the summed messages add up to
   */
  public double scale(LocalDate day, Population population, double summed) {
    var estimated = in(DaySpan.day(day), population).atMost();
    // The estimate is rounded, and parts of installations do not add up exactly.
    return summed < 1 || Math.abs(estimated - summed) < 1 + 1e-6 ? 1 : estimated / summed;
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
