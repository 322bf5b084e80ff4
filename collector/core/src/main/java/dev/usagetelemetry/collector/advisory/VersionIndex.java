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
 * Numbers versions in ascending order, with those that cannot be ordered last. A range is then a
 * run of positions, so no advisory has to be compared with every version.
 */
public final class VersionIndex {

  private final List<PlacedVersion> placed = new ArrayList<>();
  private final Map<String, Integer> positions = new LinkedHashMap<>();
  private final List<String> texts;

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

  /** Returns the position of a version, or -1 if it is not in this index. */
  public int position(String version) {
    return positions.getOrDefault(version, -1);
  }

  /**
   * Returns whether an indexed version can be ordered among releases, which a commit id or 0.0.0
   * cannot.
   */
  public boolean isPlaced(String version) {
    return position(version) < placed.size();
  }

  BitSet placed() {
    var all = new BitSet();
    all.set(0, placed.size());
    return all;
  }

  /** Returns a version without its prefix and suffix, such as 5.1 for v5.1. */
  static PlacedVersion numbersOf(PlacedVersion version) {
    return version.line(version.length());
  }

  /**
   * Returns the positions of the versions that an advisory surely affects. A version that looks
   * shortened needs all of its line in a range, unless a record lists it by name.
   */
  public BitSet affectedBy(Advisory advisory) {
    var affected = within(advisory.ranges());
    splitBy(advisory.ranges()).stream()
        .filter(at -> !advisory.otherVersions().contains(numbersOf(placed.get(at)).toString()))
        .forEach(affected::clear);
    advisory.otherVersions().stream()
        .mapToInt(this::position)
        .filter(at -> at >= 0)
        .forEach(affected::set);
    return affected;
  }

  /** Returns the positions of the shortened versions that an advisory may or may not affect. */
  public BitSet inDoubtBy(Advisory advisory) {
    var inDoubt = splitBy(advisory.ranges());
    inDoubt.andNot(affectedBy(advisory));
    return inDoubt;
  }

  /**
   * Returns the positions of the versions that are in the ranges, or may be because they are
   * shortened, like 10.1.
   */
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

  /**
   * Returns the positions of shortened versions, such as 10.1, that may mean releases both inside
   * and outside a range. Only a prefix of a bound can do that, so only those are checked.
   */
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

  /**
   * Returns the first position whose version fails {@code isEarlier}, by binary search. No later
   * version may pass that test.
   */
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
