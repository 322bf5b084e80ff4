package dev.usagetelemetry.collector.notice;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.VersionRange;
import dev.usagetelemetry.collector.release.ReleaseLine;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the releases, ends of support and advisories of one product, as docs/endpoint.md
 * describes.
 */
final class NoticeWriter {

  /**
   * The size limit for a notice's release lines (such as 2.4). The limits of all parts must total
   * less than 256 KiB, because the agent discards a larger response.
   */
  private static final int MAX_LINES_BYTES = 50_000;

  private static final int MAX_ADVISORIES_BYTES = 200_000;

  private static final int MAX_BYTES_WITH_PACKAGES = 100_000;
  private static final int MAX_UNCLEAR_BYTES = 5_000;

  /**
   * Limits the packages listed for an advisory, because Kafka has a package for each Scala version.
   */
  private static final int MAX_PACKAGES = 3;

  /**
   * Matches the advisory ids that the agent will print. An advisory with another id is listed
   * without it, because that id could be arbitrary text.
   */
  private static final Pattern ID =
      Pattern.compile(
          "[A-Z]{2,10}(-[A-Z]{2,4})?-(19|20)\\d\\d-\\d{1,7}|GHSA(-[23456789cfghjmpqrvwx]{4}){3}");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private NoticeWriter() {}

  /**
   * Adds the release lines and the advisories of product {@code id} to {@code document}.
   *
   * @param today releases dated after this day are not announced yet
   */
  static void write(
      String id, Catalog catalog, LocalDate today, ObjectNode document, Consumer<String> warnings) {
    var versions = catalog.versions();
    if (versions != null) {
      var lines = versions.lines(id, today).stream().map(NoticeWriter::line).toList();
      if (!lines.isEmpty() && !fill(document.putArray("lines"), lines, MAX_LINES_BYTES)) {
        warnings.accept("The notices of " + id + " have only its newest versions");
      }
      versions
          .endedBefore(id, today)
          .ifPresent(line -> document.put("endedBefore", line.toString()));
    }
    var advisories = catalog.advisories().of(id).orElse(null);
    if (advisories == null) {
      return;
    }
    var all = advisories.stream().map(NoticeWriter::advisory).toList();
    // In a long list, drop the package names, so that they do not crowd out an advisory or a
    // component.
    if (all.toString().length() > MAX_BYTES_WITH_PACKAGES) {
      all.forEach(each -> each.remove("packages"));
    }
    var fits = fill(document.putArray("advisories"), all, MAX_ADVISORIES_BYTES);
    if (!fits) {
      warnings.accept("The notices of " + id + " have only its most severe advisories");
    }
    if (!fits || !addUnclear(catalog.advisories().unclear(id), document)) {
      document.put("incomplete", true);
    }
  }

  /**
   * Adds the version ranges for which advisories may be missing. Returns false if they do not fit
   * or one has no end. The caller must then mark all advisories as incomplete.
   */
  private static boolean addUnclear(List<VersionRange> ranges, ObjectNode document) {
    return ranges.isEmpty()
        || (ranges.stream().allMatch(range -> range.end() != null)
            && fill(
                document.putArray("unclear"),
                ranges.stream().map(NoticeWriter::range).toList(),
                MAX_UNCLEAR_BYTES));
  }

  /**
   * Adds entries in order until their JSON would exceed {@code maxBytes} characters, and returns
   * whether all fit.
   */
  private static boolean fill(ArrayNode array, List<ObjectNode> entries, int maxBytes) {
    var left = maxBytes;
    for (var entry : entries) {
      left -= entry.toString().length() + 1;
      if (left < 0) {
        return false;
      }
      array.add(entry);
    }
    return true;
  }

  private static ObjectNode line(ReleaseLine line) {
    var json = NODES.objectNode().put("line", line.numbers());
    var latest = line.latest();
    if (latest != null && PlacedVersion.of(latest).isPresent()) {
      json.put("latest", latest);
    }
    if (line.supportEnds() != null) {
      json.put("supportEnds", line.supportEnds().toString());
    } else if (line.undated() != Support.UNKNOWN) {
      json.put("supported", line.undated() == Support.SUPPORTED);
    }
    return json;
  }

  private static ObjectNode advisory(Advisory advisory) {
    var json = NODES.objectNode();
    if (ID.matcher(advisory.id()).matches()) {
      json.put("id", advisory.id());
    }
    var ranges = json.put("severity", advisory.severity().word()).putArray("ranges");
    advisory.ranges().forEach(range -> ranges.add(range(range)));
    advisory.packages().stream()
        .limit(MAX_PACKAGES)
        .forEach(url -> json.withArrayProperty("packages").add(url));
    return json;
  }

  private static ObjectNode range(VersionRange range) {
    var json = NODES.objectNode();
    json.put("introduced", range.introduced() == null ? "0" : range.introduced().toString());
    var end = range.end();
    if (end != null) {
      var key =
          switch (end.kind()) {
            case FIXED -> "fixed";
            case LAST_AFFECTED -> "lastAffected";
            case LIMIT -> "limit";
          };
      json.put(key, end.version().toString());
    }
    return json;
  }
}
