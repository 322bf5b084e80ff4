package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Gives each of some versions a position, in their order, and those that cannot be placed the last
 * ones. So a range is a run of positions, and no advisory is compared with every version.
 */
public final class VersionIndex {

  private final List<PlacedVersion> placed = new ArrayList<>();
  private final Map<String, Integer> positions = new LinkedHashMap<>();
  private final List<String> texts;

  /** For these versions, as messages have them. */
  public VersionIndex(Collection<String> versions) {
    versions.stream()
        .distinct()
        .forEach(text -> PlacedVersion.ofServer(text).ifPresent(placed::add));
    placed.sort(Comparator.naturalOrder());
    placed.forEach(version -> positions.put(version.toString(), positions.size()));
    versions.forEach(text -> positions.putIfAbsent(text, positions.size()));
    texts = List.copyOf(positions.keySet());
  }

  String version(int position) {
    return texts.get(position);
  }

  /** That of a version; -1 if it is none of these. */
  public int position(String version) {
    return positions.getOrDefault(version, -1);
  }

  /** Whether one of the versions has a place in their order. */
  public boolean isPlaced(String version) {
    return position(version) < placed.size();
  }

  /** The positions of the versions that can be placed. */
  BitSet placed() {
    var all = new BitSet();
    all.set(0, placed.size());
    return all;
  }

  /** The positions of the versions that an advisory is known to affect. */
  public BitSet affectedBy(Advisory advisory) {
    var affected = within(advisory.ranges());
    affected.andNot(splitBy(advisory.ranges()));
    advisory.otherVersions().stream()
        .mapToInt(this::position)
        .filter(at -> at >= 0)
        .forEach(affected::set);
    return affected;
  }

  /** The positions of the versions that are, or may stand for, a release in some ranges. */
  BitSet touchedBy(List<VersionRange> ranges) {
    var touched = within(ranges);
    touched.or(splitBy(ranges));
    return touched;
  }

  private BitSet within(List<VersionRange> ranges) {
    var within = new BitSet();
    for (var range : ranges) {
      var introduced = range.introduced();
      var end = range.end();
      within.set(
          introduced == null ? 0 : firstNot(version -> version.isBefore(introduced)),
          end == null ? placed.size() : firstNot(end::isAfter));
    }
    return within;
  }

  /** Only a version that is the beginning of a bound can be on both sides of it. */
  private BitSet splitBy(List<VersionRange> ranges) {
    var split = new BitSet();
    for (var range : ranges) {
      for (var line : range.linesOfBounds()) {
        for (var at = firstNot(version -> version.isBefore(line));
            at < placed.size() && placed.get(at).equals(line);
            at++) {
          if (range.splits(placed.get(at))) {
            split.set(at);
          }
        }
      }
    }
    return split;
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
