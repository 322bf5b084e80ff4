package dev.usagetelemetry.collector.advisory;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.advisory.OsvRecord.Affected;
import dev.usagetelemetry.collector.advisory.VersionRange.End;
import dev.usagetelemetry.collector.advisory.VersionRange.Kind;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Narrows OSV ranges that lack a start or an end only because their package exists in just some
 * major versions of the product. "From 0" in a module that came with Jetty 12 says nothing about
 * Jetty 9, and "never fixed" in Spark's build for Scala 2.11 says nothing about Spark 3.
 */
final class OpenRanges {

  private final Map<OsvPackage, PlacedVersion> newestMajor = new HashMap<>();
  private final @Nullable PlacedVersion newestOfAll;

  /**
   * Finds the newest major version of each package. It uses only Maven entries, because only those
   * list every release.
   */
  OpenRanges(List<Affected> all) {
    for (var entry : all) {
      if (entry.lastListed() != null && entry.of().isOfMaven()) {
        newestMajor.merge(
            entry.of(),
            entry.lastListed().line(1),
            BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    }
    newestOfAll = newestMajor.values().stream().max(Comparator.naturalOrder()).orElse(null);
  }

  /**
   * Returns the versions that one OSV record affects, after narrowing each range without a start or
   * an end to the major versions in which its package exists. Versions cut from a range's start
   * count as unclear if the entry lists no releases.
   */
  OsvRange.Read closed(List<Affected> entries) {
    var fixes = new TreeMap<PlacedVersion, OsvPackage>();
    for (var entry : entries) {
      entry.ranges().stream()
          .flatMap(range -> Stream.ofNullable(range.end()))
          .filter(end -> end.kind() == Kind.FIXED)
          .forEach(end -> fixes.put(end.version(), entry.of()));
    }
    var affected = new ArrayList<VersionRange>();
    var unclear = new ArrayList<VersionRange>();
    for (var entry : entries) {
      for (var range : entry.ranges()) {
        var started = withStart(range, entry, fixes.firstEntry());
        affected.add(withEnd(started, entry));
        var start = started.introduced();
        if (start != null && !started.equals(range) && entry.firstListed() == null) {
          unclear.add(range.before(start));
        }
      }
    }
    return new OsvRange.Read(affected, unclear);
  }

  /**
   * Gives a range without a start the package's own first major version as its start, if another
   * package of the product was fixed in an earlier major version. Otherwise returns the range
   * unchanged.
   */
  private static VersionRange withStart(
      VersionRange range, Affected entry, Map.@Nullable Entry<PlacedVersion, OsvPackage> firstFix) {
    var end = range.end();
    if (range.introduced() != null
        || end == null
        || firstFix == null
        || !entry.of().isOfMaven()
        || firstFix.getValue().equals(entry.of())) {
      return range;
    }
    var major = requireNonNullElse(entry.firstListed(), end.version()).line(1);
    return firstFix.getKey().line(1).isBefore(major)
        ? new VersionRange(PlacedVersion.of(major + "-alpha").orElseThrow(), end)
        : range;
  }

  /**
   * Ends a range without a fix at its package's last listed release, if the package was
   * discontinued: another package of the product has a later major version.
   */
  private VersionRange withEnd(VersionRange range, Affected entry) {
    var last = entry.lastListed();
    var own = newestMajor.get(entry.of());
    return range.end() == null && last != null && own != null && !own.equals(newestOfAll)
        ? new VersionRange(range.introduced(), new End(last, Kind.LAST_AFFECTED))
        : range;
  }
}
