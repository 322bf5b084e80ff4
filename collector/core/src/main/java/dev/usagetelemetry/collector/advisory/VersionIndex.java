package dev.usagetelemetry.collector.advisory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Gives each of some versions a position, in their order, and those that cannot be placed the last
 * ones. So a range is a run of positions, and no advisory is compared with every version.
 */
public final class VersionIndex {

  private final List<PlacedVersion> placed = new ArrayList<>();
  private final Map<String, Integer> positions = new HashMap<>();

  /** For these versions, as messages have them. */
  public VersionIndex(Collection<String> versions) {
    versions.stream().distinct().forEach(text -> PlacedVersion.of(text).ifPresent(placed::add));
    placed.sort(Comparator.naturalOrder());
    placed.forEach(version -> positions.put(version.toString(), positions.size()));
    versions.forEach(text -> positions.putIfAbsent(text, positions.size()));
  }

  /** How many positions there are. */
  public int size() {
    return positions.size();
  }

  /** That of a version; -1 if it is none of these. */
  public int position(String version) {
    return positions.getOrDefault(version, -1);
  }

  /** The positions of the versions that can be placed. */
  public BitSet placed() {
    var all = new BitSet();
    all.set(0, placed.size());
    return all;
  }

  /** The positions of the versions that an advisory is known to affect. */
  public BitSet affectedBy(Advisory advisory) {
    var affected = new BitSet();
    for (var range : advisory.ranges()) {
      var introduced = range.introduced();
      var end = range.end();
      affected.set(
          introduced == null ? 0 : firstNot(version -> version.compareTo(introduced) < 0),
          end == null ? placed.size() : firstNot(end::isAfter));
    }
    advisory.otherVersions().stream()
        .mapToInt(this::position)
        .filter(at -> at >= 0)
        .forEach(affected::set);
    return affected;
  }

  /** A binary search, for a condition that holds for the oldest versions only. */
  private int firstNot(Predicate<PlacedVersion> isEarlier) {
    var low = 0;
    var high = placed.size();
    while (low < high) {
      var middle = (low + high) >>> 1;
      if (isEarlier.test(placed.get(middle))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
