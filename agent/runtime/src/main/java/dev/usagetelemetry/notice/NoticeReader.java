package dev.usagetelemetry.notice;

import dev.usagetelemetry.notice.Advisory.Range;
import dev.usagetelemetry.notice.Notices.Line;
import dev.usagetelemetry.version.PlacedVersion;
import java.nio.charset.StandardCharsets;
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
 * Reads the notices in an answer, as docs/endpoint.md describes them. It keeps each value that has
 * the shape of its type, and drops everything else.
 */
public final class NoticeReader {

  /** In bytes. The 88 advisories of Tomcat from six years take 18,000. */
  public static final int LONGEST = 256 * 1024;

  private static final int DEEPEST = 16;

  /**
   * The profile of a server that the settings name. Its vendor's collector may call it anything.
   */
  private static final String NAMED_BY_SETTINGS = "named-in-the-settings";

  /** Any other id could be a sentence. */
  private static final Pattern ID =
      Pattern.compile(
          "[A-Z]{2,10}(-[A-Z]{2,4})?-(19|20)\\d\\d-\\d{1,7}|GHSA(-[23456789cfghjmpqrvwx]{4}){3}");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  /** Stands for "0", which comes before its own previews too. */
  private static final String FIRST_VERSION = "0-alpha";

  private static final List<String> BOUNDS =
      List.of("introduced", "fixed", "lastAffected", "limit");

  /** Keeps neither a buffer nor a key in the server's memory. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
          .build();

  private final JsonParser json;
  private boolean isComplete = true;

  private NoticeReader(JsonParser json) {
    this.json = json;
  }

  /**
   * The notices; empty if the body is too long, no JSON, or not about this product.
   *
   * @param product the id of the profile
   */
  public static Optional<Notices> read(byte[] body, String product) {
    if (body.length > LONGEST) {
      return Optional.empty();
    }
    var text = new String(body, StandardCharsets.UTF_8).replaceFirst("^\ufeff", "");
    try (var json = JSON.createParser(ObjectReadContext.empty(), text)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      var read = new NoticeReader(json).notices();
      var named = read.getKey();
      var isOurs = named.equals(product) || (product.equals(NAMED_BY_SETTINGS) && !named.isEmpty());
      return isOurs && json.nextToken() == null ? Optional.of(read.getValue()) : Optional.empty();
    } catch (JacksonException broken) {
      // Not noted anywhere: its message quotes the answer.
      return Optional.empty();
    }
  }

  /** The current object, with the product that it names. */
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
        // With a reader of its own, each is complete or not by itself.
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
   * The objects of an array that can be read.
   *
   * @param areCounted whether a count would be too low without one of them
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
        .map(
            all ->
                new Advisory(
                    ID.matcher(id).matches() ? id : "", severity, all, List.copyOf(packages)));
  }

  /** Without a bound that cannot be read, the range would affect too many versions. */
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

  /** The current value as it is written; empty for an object or an array, which it skips. */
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
