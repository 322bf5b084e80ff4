package dev.usagetelemetry.collector.notice;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.PlacedVersion;
import dev.usagetelemetry.collector.advisory.VersionRange;
import dev.usagetelemetry.collector.release.ReleaseLine;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the notices of each product, as docs/endpoint.md describes them. They come from the lists
 * alone and are the same for every reader, so they tell nothing about any message.
 */
public final class NoticeDocuments {

  /** In bytes, for the lines and for the advisories. The agent drops more than 256 KiB in all. */
  private static final int ROOM_FOR_LINES = 50_000;

  private static final int ROOM_FOR_ADVISORIES = 200_000;

  /** The ids that the agent shows. Any other one could be a sentence. */
  private static final Pattern ID =
      Pattern.compile(
          "[A-Z]{2,10}(-[A-Z]{2,4})?-(19|20)\\d\\d-\\d{1,7}|GHSA(-[23456789cfghjmpqrvwx]{4}){3}");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private NoticeDocuments() {}

  /**
   * The documents by the id of their product; none for a product that no list has.
   *
   * @param today releases of later days are not told yet
   */
  public static Map<String, String> of(
      Products products,
      @Nullable ReleasedVersions versions,
      Advisories advisories,
      LocalDate today,
      Consumer<String> warnings) {
    var documents = new TreeMap<String, String>();
    for (var product : products.all()) {
      var document = NODES.objectNode().put("product", product.profile().orElse(product.id()));
      var lines = versions == null ? List.<ReleaseLine>of() : versions.lines(product.id(), today);
      if (!lines.isEmpty()) {
        var all = lines.stream().map(NoticeDocuments::line).toList();
        if (!fill(document.putArray("lines"), all, ROOM_FOR_LINES)) {
          warnings.accept("The notices of " + product.id() + " have only its newest versions");
        }
      }
      advisories.of(product.id()).ifPresent(all -> add(product, all, document, warnings));
      if (document.size() > 1) {
        documents.put(product.id(), document + "\n");
      }
    }
    return documents;
  }

  private static void add(
      Product product, List<Advisory> advisories, ObjectNode document, Consumer<String> warnings) {
    var all = advisories.stream().map(NoticeDocuments::advisory).toList();
    var fits = fill(document.putArray("advisories"), all, ROOM_FOR_ADVISORIES);
    if (!fits) {
      warnings.accept("The notices of " + product.id() + " have only its most severe advisories");
    }
    if (!fits || !advisories.stream().allMatch(Advisory::isComplete)) {
      document.put("incomplete", true);
    }
  }

  /** Adds the first entries, and tells whether all had room. */
  private static boolean fill(ArrayNode array, List<ObjectNode> entries, int room) {
    var left = room;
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
    advisory.ranges().forEach(range -> write(range, ranges.addObject()));
    return json;
  }

  private static void write(VersionRange range, ObjectNode json) {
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
  }
}
