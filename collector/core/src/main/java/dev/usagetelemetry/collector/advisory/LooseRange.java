package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.advisory.VersionRange.End;
import dev.usagetelemetry.collector.advisory.VersionRange.Kind;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads an OSV range with a bound that cannot be ordered exactly, such as {@code 4.0b7}. Such a
 * bound lies somewhere among the versions that begin with its numbers, so only those versions are
 * unclear.
 */
final class LooseRange {

  private static final Pattern NUMBERS =
      Pattern.compile("v?((?:\\d{1,8}\\.){1,5}|(?=\\d+\\.))(\\d{1,8})(?!\\d)");

  /**
   * The earliest and the latest version that a bound may mean. Both are null if it could mean any
   * version.
   */
  private record Bound(@Nullable End earliest, @Nullable End latest) {}

  private LooseRange() {}

  /**
   * Reads an OSV range whose events cannot be sorted by version, by pairing the nth start with the
   * nth end.
   */
  static OsvRange.Read read(JsonNode events) {
    var starts = new ArrayList<Bound>();
    var ends = new ArrayList<Bound>();
    for (var event : events) {
      for (var part : event.properties()) {
        var text = part.getValue().stringValue("").strip();
        switch (part.getKey()) {
          case "introduced" -> starts.add(bound(text, Kind.LIMIT));
          case "fixed" -> ends.add(bound(text, Kind.FIXED));
          case "last_affected" -> ends.add(bound(text, Kind.LAST_AFFECTED));
          case "limit" -> ends.add(bound(text, Kind.LIMIT));
          default -> {
            return OsvRange.Read.UNREADABLE;
          }
        }
      }
    }
    return ends.size() > starts.size() || ends.size() < starts.size() - 1
        ? OsvRange.Read.UNREADABLE
        : paired(starts, ends);
  }

  private static OsvRange.Read paired(List<Bound> starts, List<Bound> ends) {
    var affected = new ArrayList<VersionRange>();
    var possible = new ArrayList<VersionRange>();
    for (var at = 0; at < starts.size(); at++) {
      var start = starts.get(at);
      var end = at < ends.size() ? ends.get(at) : null;
      possible.add(
          new VersionRange(
              start.earliest == null ? null : start.earliest.version(),
              end == null ? null : end.latest));
      if (start.latest != null && (end == null || end.earliest != null)) {
        affected.add(new VersionRange(start.latest.version(), end == null ? null : end.earliest));
      }
    }
    possible.removeAll(new HashSet<>(affected));
    return new OsvRange.Read(affected, possible);
  }

  private static Bound bound(String text, Kind kind) {
    var exact = PlacedVersion.of(text).map(version -> new End(version, kind)).orElse(null);
    var numbers = NUMBERS.matcher(text);
    if (exact != null || !numbers.lookingAt()) {
      return new Bound(exact, exact);
    }
    var last = Integer.parseInt(numbers.group(2));
    return new Bound(before(numbers.group(1) + last), before(numbers.group(1) + (last + 1)));
  }

  private static End before(String line) {
    return new End(PlacedVersion.of(line + "-alpha").orElseThrow(), Kind.LIMIT);
  }
}
