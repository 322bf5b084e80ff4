package dev.usagetelemetry.collector.figures.fields;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Histograms;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Says in words which groups have grown or shrunk most in a month. It compares the last day with an
 * earlier one, and keeps silent about what chance explains.
 */
public final class Changes {

  private static final int MOST = 5;

  /** The first of these with messages is compared. Fleets differ by the day of the week. */
  private static final List<Integer> DAYS_AGO = List.of(28, 35, 30);

  /** In standard deviations. There are hundreds of groups, and chance is wrong about some. */
  private static final double CHANCE = 4;

  private static final double SMALLEST = 0.02;

  /** In a sample of so many nodes, chance rarely moves a share by half of the smallest change. */
  private static final int SAMPLE = 50_000;

  private static final Comparator<Change> LARGEST = Comparator.comparingDouble(Change::size);

  private record Change(String words, double size) {}

  /** In place of a {@link Division#groupNumber}, for the nodes without a value. */
  private static final int NO_VALUE = -1;

  /** The nodes of one day, by the numbers of their groups in one division. */
  private record Day(Map<String, Headcount> groups) {

    Headcount in(int number) {
      return groups.getOrDefault(String.valueOf(number), Headcount.NONE);
    }

    Headcount all() {
      return Headcount.sum(groups.values());
    }

    double share(int number) {
      return in(number).shares() / all().shares();
    }
  }

  private Changes() {}

  /** The sentences, about the largest change first; one at most for each division. */
  public static List<String> lately(
      Messages messages, List<Division> divisions, Threshold threshold) throws SQLException {
    var last = messages.span().to();
    for (int ago : DAYS_AGO) {
      var earlier = DaySpan.day(last.minusDays(ago));
      if (!messages.stored(earlier).isEmpty()) {
        var every = messages.stored(DaySpan.day(last)).count() / SAMPLE;
        var before = messages.during(earlier);
        var now = messages.during(DaySpan.day(last));
        return words(
            before, now, every > 1 ? moving(before, now, divisions, every) : divisions, threshold);
      }
    }
    return List.of();
  }

  /** The divisions that change in a sample of the installations. Most change in no month. */
  private static List<Division> moving(
      Relation earlier, Relation later, List<Division> divisions, long every) throws SQLException {
    var isSampled = "_installation %% %s = 0".formatted(every);
    var before = count(earlier.where(isSampled), divisions);
    var now = count(later.where(isSampled), divisions);
    return IntStream.range(0, divisions.size())
        .filter(
            at ->
                !IntStream.rangeClosed(1, divisions.get(at).groups().size())
                    .mapToDouble(group -> now.get(at).share(group) - before.get(at).share(group))
                    .allMatch(growth -> Math.abs(growth) < SMALLEST / 2))
        .mapToObj(divisions::get)
        .toList();
  }

  private static List<String> words(
      Relation earlier, Relation later, List<Division> divisions, Threshold threshold)
      throws SQLException {
    var before = count(earlier, divisions);
    var now = count(later, divisions);
    return IntStream.range(0, divisions.size())
        .boxed()
        .flatMap(at -> largest(divisions.get(at), before.get(at), now.get(at), threshold).stream())
        .sorted(LARGEST.reversed())
        .limit(MOST)
        .map(Change::words)
        .toList();
  }

  private static List<Day> count(Relation nodes, List<Division> divisions) throws SQLException {
    var numbers =
        divisions.stream()
            .map(
                each ->
                    "if(%s IS NULL, %s, %s)"
                        .formatted(
                            DuckDb.quoteIdentifier(Collections.min(each.columns())),
                            NO_VALUE,
                            each.groupNumber()))
            .toList();
    return Histograms.of(nodes, numbers).stream().map(Day::new).toList();
  }

  private static Optional<Change> largest(
      Division division, Day before, Day now, Threshold threshold) {
    var changes = new ArrayList<Change>();
    for (var at = 0; at < division.groups().size(); at++) {
      var group = division.groups().get(at);
      // "No" says the same as "yes".
      if (!group.condition().isEmpty()
          && !Set.of(Division.NO, Division.ABSENT, Division.UNKNOWN).contains(group.value())) {
        change(division.title() + " " + group.label(), at + 1, before, now, threshold)
            .ifPresent(changes::add);
      }
    }
    return changes.stream().max(LARGEST);
  }

  /**
   * A z-test of two proportions: if both days draw n1 and n2 installations from a population with
   * the pooled share p, their shares differ with the variance p(1 - p)(1/n1 + 1/n2). The nodes of a
   * cluster change together, so n counts installations.
   */
  private static Optional<Change> change(
      String name, int number, Day before, Day now, Threshold threshold) {
    var allBefore = before.all().shares();
    var allNow = now.all().shares();
    var pooled =
        (before.share(number) * allBefore + now.share(number) * allNow) / (allBefore + allNow);
    var deviation = Math.sqrt(pooled * (1 - pooled) * (1 / allBefore + 1 / allNow));
    var growth = now.share(number) - before.share(number);
    // A field that is new, renamed or dropped is no change in use.
    var size = Math.abs(growth) - Math.abs(now.share(NO_VALUE) - before.share(NO_VALUE));
    var from = share(before, number, threshold);
    var to = share(now, number, threshold);
    if (!(size >= Math.max(SMALLEST, CHANCE * deviation)) || from.isEmpty() || to.isEmpty()) {
      return Optional.empty();
    }
    // The sentence counts nodes, and a few large clusters can move them the other way.
    if (requireNonNull(to.get().percent()).compareTo(requireNonNull(from.get().percent())) * growth
        <= 0) {
      return Optional.empty();
    }
    var words =
        "%s: %s of the nodes, %s from %s"
            .formatted(
                name, Words.share(to.get()), growth > 0 ? "up" : "down", Words.share(from.get()));
    return Optional.of(new Change(words, size));
  }

  private static Optional<Proportion> share(Day day, int number, Threshold threshold) {
    return Optional.ofNullable(
            threshold.proportion(day.in(number), day.all().minus(day.in(number)), Headcount.NONE))
        .filter(share -> share.percent() != null)
        .map(Proportion::inWholePercent);
  }
}
