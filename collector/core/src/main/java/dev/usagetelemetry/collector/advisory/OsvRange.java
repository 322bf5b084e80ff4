package dev.usagetelemetry.collector.advisory;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.VersionRange.End;
import dev.usagetelemetry.collector.advisory.VersionRange.Kind;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Converts the events of an OSV range into version ranges, following <a
 * href="https://ossf.github.io/osv-schema/#evaluation">OSV's evaluation algorithm</a>.
 */
final class OsvRange {

  /** Matches two to six version numbers followed by a suffix, such as {@code 9.0.35-3.57.3}. */
  private static final Pattern SUFFIXED =
      Pattern.compile(
          "v?(\\d{1,9}(?:\\.\\d{1,9}){1,5})(?=[-+_~]|\\.(?![xX]$)[A-Za-z])([\\w.+~-]{1,64})");

  /**
   * A version at which a vulnerability begins or ends.
   *
   * @param kind how the affected range ends, or null if the vulnerability is introduced here
   */
  private record Event(PlacedVersion version, @Nullable Kind kind) {}

  /**
   * Sorts events by version. "last_affected" comes after an "introduced" at the same version, so
   * that this version is affected.
   */
  private static final Comparator<Event> ORDER =
      Comparator.comparing(Event::version)
          .thenComparing(event -> event.kind() == Kind.LAST_AFFECTED);

  private final boolean isSemver;
  private final List<Event> events = new ArrayList<>();
  private final List<PlacedVersion> limits = new ArrayList<>();
  private boolean beginsAtZero;
  private boolean isEndless;

  private OsvRange(boolean isSemver) {
    this.isSemver = isSemver;
  }

  /**
   * The result of reading an OSV range.
   *
   * @param unclear the versions that may be affected too
   */
  record Read(List<VersionRange> affected, List<VersionRange> unclear) {
    static final Read UNREADABLE = new Read(List.of(), List.of(VersionRange.ALL));
  }

  static Read read(JsonNode range) {
    var type = range.path("type").stringValue("");
    if (!type.equalsIgnoreCase("SEMVER") && !type.equalsIgnoreCase("ECOSYSTEM")) {
      return Read.UNREADABLE;
    }
    var reader = new OsvRange(type.equalsIgnoreCase("SEMVER"));
    for (var event : range.path("events")) {
      for (var part : event.properties()) {
        if (!reader.add(part.getKey(), part.getValue().stringValue("").strip())) {
          return LooseRange.read(range.path("events"));
        }
      }
    }
    return reader.result();
  }

  private Read result() {
    if (!beginsAtZero && events.stream().allMatch(each -> each.kind != null)) {
      return Read.UNREADABLE;
    }
    var written = List.copyOf(events);
    events.sort(ORDER);
    // OSV allows events in any order, so they are normally sorted by version. The written order is
    // used only if it reveals an author's mistake: a range that ends before it starts.
    if (limits.isEmpty() && !alternate(events) && alternate(written) && hasReversedPair(written)) {
      return pairwise(written);
    }
    return new Read(limited(ranges()), List.of());
  }

  private boolean alternate(List<Event> sequence) {
    return IntStream.range(0, sequence.size())
        .allMatch(at -> (sequence.get(at).kind == null) == (at % 2 == firstBeginning()));
  }

  /**
   * Returns the expected index of the first "introduced" event: 0, or 1 after a start at version 0,
   * which is not stored as an event.
   */
  private int firstBeginning() {
    return beginsAtZero ? 1 : 0;
  }

  private boolean hasReversedPair(List<Event> written) {
    return IntStream.iterate(firstBeginning(), at -> at + 1 < written.size(), at -> at + 2)
        .anyMatch(at -> written.get(at + 1).version.isBefore(written.get(at).version));
  }

  /**
   * Pairs the starts and ends of ranges in their written order. If a pair ends before it starts,
   * only the versions between its bounds become unclear, whereas OSV's algorithm would mark every
   * later version as affected.
   */
  private Read pairwise(List<Event> written) {
    var affected = new ArrayList<VersionRange>();
    var unclear = new ArrayList<VersionRange>();
    for (var at = -firstBeginning(); at < written.size(); at += 2) {
      var start = at < 0 ? null : written.get(at).version;
      var last = at + 1 < written.size() ? written.get(at + 1) : null;
      var end = last == null ? null : new End(last.version, requireNonNull(last.kind));
      if (start != null && end != null && end.version().isBefore(start)) {
        unclear.add(new VersionRange(end.version(), new End(start, Kind.LAST_AFFECTED)));
      } else {
        affected.add(new VersionRange(start, end));
      }
    }
    return new Read(affected, unclear);
  }

  /** Adds an event of the range, and returns false if its key or its version is not understood. */
  private boolean add(String key, String version) {
    if (key.equals("introduced") && version.equals("0")) {
      beginsAtZero = true;
      return true;
    } else if (key.equals("limit") && version.contains("*")) {
      isEndless = true;
      return true;
    }
    var event =
        switch (key) {
          case "introduced" -> event(version, null);
          case "fixed" -> event(version, Kind.FIXED);
          case "last_affected" -> event(version, Kind.LAST_AFFECTED);
          case "limit" -> event(version, Kind.LIMIT);
          default -> null;
        };
    if (event != null && key.equals("limit")) {
      limits.add(event.kind == Kind.LIMIT ? event.version : justAfter(event.version));
    } else if (event != null) {
      events.add(event);
    }
    return event != null;
  }

  /**
   * Creates the start or end of an affected range, or returns null if the text is not understood as
   * a version. A version with an unknown suffix is placed next to the release with the same
   * numbers.
   */
  private @Nullable Event event(String text, @Nullable Kind kind) {
    var placed = PlacedVersion.of(text);
    var parts = SUFFIXED.matcher(text);
    if (placed.isPresent() || !parts.matches()) {
      return placed.map(version -> new Event(version, kind)).orElse(null);
    }
    var release = PlacedVersion.of(parts.group(1)).orElseThrow();
    var suffix = parts.group(2);
    var side =
        isSemver && suffix.matches("[-+].*")
            ? (suffix.startsWith("-") ? -1 : 0)
            : (VersionOrder.isPreview(text) ? -1 : 1);
    if (side <= 0) {
      return new Event(release, side < 0 && kind == Kind.LAST_AFFECTED ? Kind.LIMIT : kind);
    }
    return kind == null
        ? new Event(justAfter(release), null)
        : new Event(release, Kind.LAST_AFFECTED);
  }

  /**
   * Returns the release's first service pack, such as 1.2.3-SP, which sorts directly after the
   * release.
   */
  private static PlacedVersion justAfter(PlacedVersion release) {
    return PlacedVersion.of(release + "-SP").orElseThrow();
  }

  private List<VersionRange> ranges() {
    var ranges = new ArrayList<VersionRange>();
    var open = beginsAtZero ? new VersionRange(null, null) : null;
    for (var event : events) {
      if (event.kind == null && open == null) {
        open = new VersionRange(event.version, null);
      } else if (event.kind != null && open != null) {
        ranges.add(new VersionRange(open.introduced(), new End(event.version, event.kind)));
        open = null;
      }
    }
    if (open != null) {
      ranges.add(open);
    }
    return ranges;
  }

  /**
   * Cuts the ranges off at the highest of OSV's "limit" events, because only versions below a limit
   * are affected.
   */
  private List<VersionRange> limited(List<VersionRange> ranges) {
    var highest = limits.stream().max(Comparator.naturalOrder());
    return isEndless || highest.isEmpty()
        ? ranges
        : ranges.stream().map(range -> range.before(highest.get())).toList();
  }
}
