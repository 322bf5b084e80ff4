package dev.usagetelemetry.notice;

import dev.usagetelemetry.notice.Advisory.Range;
import dev.usagetelemetry.notice.Notices.Line;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Parses the notices in an endpoint's response (docs/endpoint.md), and drops any malformed value.
 */
public final class NoticeReader {

  /** The size limit for a response. Tomcat's 88 advisories from six years take 18,000 bytes. */
  public static final int MAX_BODY_BYTES = 256 * 1024;

  private static final int MAX_DEPTH = 16;

  /**
   * The profile id of a server that has no profile and is named by the setting {@code product}. For
   * this id, a response about any product is accepted.
   */
  private static final String NAMED_BY_SETTINGS = "named-in-the-settings";

  /**
   * The accepted advisory ids, such as CVE and GHSA ids. Free text could smuggle a sentence into
   * the log.
   */
  private static final Pattern ID =
      Pattern.compile(
          "[A-Z]{2,10}(-[A-Z]{2,4})?-(19|20)\\d\\d-\\d{1,7}|GHSA(-[23456789cfghjmpqrvwx]{4}){3}");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  /**
   * Replaces the version "0" as the start of a range, so that the range also includes previews of
   * version 0.
   */
  private static final String FIRST_VERSION = "0-alpha";

  private static final List<String> BOUNDS =
      List.of("introduced", "fixed", "lastAffected", "limit");

  /**
   * This factory pools no buffers and interns no keys, so that nothing stays in the server's
   * memory.
   */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  private final JsonParser json;
  private boolean isComplete = true;

  private NoticeReader(JsonParser json) {
    this.json = json;
  }

  /**
   * Parses the notices in a response body; empty if the body is too long, no JSON, or not about
   * this product.
   *
   * @param product the id of the profile
   */
  public static Optional<Notices> read(byte[] body, String product) {
    var read = parse(body).orElse(null);
    var named = read == null ? "" : read.getKey();
    var isOurs = named.equals(product) || (product.equals(NAMED_BY_SETTINGS) && !named.isEmpty());
    return read != null && isOurs ? Optional.of(read.getValue()) : Optional.empty();
  }

  /** Returns whether a response body is a whole JSON object within the size limit. */
  public static boolean isReadable(byte[] body) {
    return parse(body).isPresent();
  }

  private static Optional<Map.Entry<String, Notices>> parse(byte[] body) {
    if (body.length > MAX_BODY_BYTES) {
      return Optional.empty();
    }
    try (var json = JSON.createParser(ObjectReadContext.empty(), body)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      var read = new NoticeReader(json).notices();
      return json.nextToken() == null ? Optional.of(read) : Optional.empty();
    } catch (JacksonException broken) {
      // The exception is not logged anywhere, since its message quotes the untrusted response.
      return Optional.empty();
    }
  }

  private Map.Entry<String, Notices> notices() {
    var values = new HashMap<String, String>();
    List<Line> lines = List.of();
    List<Advisory> advisories = null;
    List<Range> unclear = List.of();
    var components = new HashMap<String, Notices>();
    for (var key = json.nextName(); key != null; key = json.nextName()) {
      var isArray = json.nextToken() == JsonToken.START_ARRAY;
      if (isArray && key.equals("lines")) {
        lines = entries(this::line, false);
      } else if (isArray && key.equals("advisories")) {
        advisories = entries(this::advisory, true);
      } else if (isArray && key.equals("unclear")) {
        unclear = entries(this::range, true);
      } else if (isArray && key.equals("components")) {
        // Each component gets its own reader, so that bad data marks only that component as
        // incomplete.
        for (var each : entries(() -> Optional.of(new NoticeReader(json).notices()), false)) {
          components.putIfAbsent(each.getKey(), each.getValue());
        }
      } else {
        values.put(key, scalar());
      }
    }
    isComplete &= !"true".equals(values.get("incomplete"));
    return Map.entry(
        values.getOrDefault("product", ""),
        new Notices(
            lines, version(values, "endedBefore"), advisories, isComplete, unclear, components));
  }

  /**
   * Parses the objects of an array, and skips those that cannot be read.
   *
   * @param areCounted whether skipping an object makes the notices incomplete
   */
  private <T> List<T> entries(Supplier<Optional<T>> reader, boolean areCounted) {
    var entries = new ArrayList<T>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      var entry = json.isExpectedStartObjectToken() ? reader.get() : Optional.<T>empty();
      json.skipChildren();
      entry.ifPresent(entries::add);
      isComplete &= entry.isPresent() || !areCounted;
    }
    return List.copyOf(entries);
  }

  private Optional<Line> line() {
    var values = scalars();
    var ends = date(values.getOrDefault("supportEnds", ""));
    Support support =
        ends != null
            ? new Support.Ends(ends)
            : switch (values.getOrDefault("supported", "")) {
              case "true" -> Support.Undated.GOES_ON;
              case "false" -> Support.Undated.ENDED;
              default -> Support.Undated.NOT_CHECKED;
            };
    return Optional.ofNullable(version(values, "line"))
        .map(numbers -> new Line(numbers, version(values, "latest"), support));
  }

  private Optional<Advisory> advisory() {
    var values = new HashMap<String, String>();
    List<Range> ranges = null;
    var packages = new ArrayList<String>();
    for (var key = json.nextName(); key != null; key = json.nextName()) {
      var isArray = json.nextToken() == JsonToken.START_ARRAY;
      if (isArray && key.equals("ranges")) {
        ranges = entries(this::range, true);
      } else if (isArray && key.equals("packages")) {
        while (json.nextToken() != JsonToken.END_ARRAY) {
          packages.add(scalar());
        }
      } else {
        values.put(key, scalar());
      }
    }
    var id = values.getOrDefault("id", "");
    var severity = Severity.of(values.getOrDefault("severity", ""));
    return Optional.ofNullable(ranges)
        .map(all ->
            new Advisory(ID.matcher(id).matches() ? id : "", severity, all, List.copyOf(packages)));
  }

  /**
   * Parses a range of affected versions; empty if it has no start, an unknown key or an unreadable
   * bound, since it might then cover too many versions.
   */
  private Optional<Range> range() {
    var values = scalars();
    values.replace("introduced", "0", FIRST_VERSION);
    var introduced = version(values, "introduced");
    var isClear =
        BOUNDS.containsAll(values.keySet())
            && values.keySet().stream().allMatch(key -> version(values, key) != null);
    return introduced == null || !isClear
        ? Optional.empty()
        : Optional.of(
            new Range(
                introduced,
                version(values, "fixed"),
                version(values, "lastAffected"),
                version(values, "limit")));
  }

  private Map<String, String> scalars() {
    var values = new HashMap<String, String>();
    for (var key = json.nextName(); key != null; key = json.nextName()) {
      if (json.nextToken() != JsonToken.VALUE_NULL) {
        values.put(key, scalar());
      }
    }
    return values;
  }

  private String scalar() {
    var text = json.currentToken().isScalarValue() ? json.getString() : "";
    json.skipChildren();
    return text;
  }

  private static @Nullable PlacedVersion version(Map<String, String> values, String key) {
    return PlacedVersion.of(values.getOrDefault(key, "")).orElse(null);
  }

  private static @Nullable LocalDate date(String text) {
    try {
      return DATE.matcher(text).matches() ? LocalDate.parse(text) : null;
    } catch (DateTimeParseException notInTheCalendar) {
      return null;
    }
  }
}
