package dev.usagetelemetry.collector.population;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The number of installations of each kind, where a kind is the hash of the versions and the rough
 * size of an installation. Instances are immutable.
 */
final class KindCounts {

  static final KindCounts EMPTY = new KindCounts(new TreeMap<>());

  /** Sorted by kind, so that {@link #take} gives the same result for the same input. */
  private final SortedMap<Long, Long> counts;

  private KindCounts(SortedMap<Long, Long> counts) {
    this.counts = counts;
  }

  static KindCounts of(Map<Long, Long> counts) {
    return new KindCounts(new TreeMap<>(counts));
  }

  Set<Long> kinds() {
    return counts.keySet();
  }

  long get(long kind) {
    return counts.getOrDefault(kind, 0L);
  }

  long total() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  KindCounts plus(KindCounts other) {
    var sums = new TreeMap<>(counts);
    other.counts.forEach((kind, count) -> sums.merge(kind, count, Long::sum));
    return new KindCounts(sums);
  }

  /** Subtracts kind by kind. A count never falls below 0. */
  KindCounts minus(KindCounts other) {
    var differences = new TreeMap<>(counts);
    differences.replaceAll((kind, count) -> Math.max(0, count - other.get(kind)));
    return new KindCounts(differences);
  }

  KindCounts min(KindCounts other) {
    return minus(minus(other));
  }

  KindCounts max(KindCounts other) {
    return plus(other.minus(this));
  }

  /**
   * Selects up to {@code wanted} installations, roughly in proportion to the count of each kind.
   * Each kind first gets one place while places last, so that a rare kind is not lost.
   */
  KindCounts take(long wanted) {
    var taken = new TreeMap<Long, Long>();
    kinds().stream()
        .filter(kind -> get(kind) > 0)
        .limit(wanted)
        .forEach(kind -> taken.put(kind, 1L));
    var candidatesLeft = total() - taken.size();
    var placesLeft = Math.min(wanted - taken.size(), candidatesLeft);
    for (var entry : taken.entrySet()) {
      var candidates = get(entry.getKey()) - 1;
      var places = candidates == 0 ? 0 : placesLeft * candidates / candidatesLeft;
      entry.setValue(1 + places);
      placesLeft -= places;
      candidatesLeft -= candidates;
    }
    return new KindCounts(taken);
  }
}
