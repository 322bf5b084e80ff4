package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.profile.ShownText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates the JSON of a ledger entry, because somebody may have forged the line. Each member must
 * have the type that the agent writes, and no string may have characters that control a terminal.
 */
final class EntryShape {

  private static final Pattern PROFILE = Pattern.compile("[a-z][a-z0-9-]{0,39}");
  private static final List<String> TEXTS = List.of("outcome", "fields", "endpoint", "service");
  private static final List<String> LISTS =
      List.of("optOuts", "allowedEndpoints", "sections", "headers");

  /** Limits the memory for one line. The largest message has a few thousand tokens. */
  private static final JsonMapper READER =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(100_000).build())
              .build());

  private EntryShape() {}

  /** Parses a line; empty if it is not an entry as the agent writes it. */
  static Optional<JsonNode> parse(String line) {
    try {
      return Optional.of(READER.readTree(line)).filter(EntryShape::fits);
    } catch (JacksonException noJson) {
      return Optional.empty();
    }
  }

  /** Returns why {@link #parse} has refused a line, in words that follow "line N". */
  static String faultOf(String line) {
    try {
      var unused = READER.readTree(line);
      return LedgerLine.Kind.FOREIGN.words();
    } catch (JacksonException noJson) {
      return "is not valid JSON";
    }
  }

  /** Returns a list of texts in a parsed entry; null if the entry lacks the key. */
  static @Nullable List<String> texts(JsonNode entry, String key) {
    // Interning saves memory, since many attempts have the same texts.
    return entry.has(key)
        ? entry.get(key).valueStream().map(each -> each.asString().intern()).toList()
        : null;
  }

  private static boolean fits(JsonNode entry) {
    return isTime(entry.path("time"))
        && StringShape.UUID.fits(entry.path("id").asString(""))
        && PROFILE.matcher(entry.path("profile").asString("")).matches()
        && isAbsentOr(entry.path("message").isObject(), entry.path("message"))
        && TEXTS.stream().map(entry::path).allMatch(part -> isAbsentOr(part.isString(), part))
        && LISTS.stream().map(entry::path).allMatch(part -> isAbsentOr(hasTexts(part), part))
        && hasValues(entry.path("message"))
        && canBeShown(entry);
  }

  private static boolean isAbsentOr(boolean isRight, JsonNode part) {
    return isRight || part.isMissingNode();
  }

  private static boolean isTime(JsonNode time) {
    try {
      var unused = Instant.parse(time.asString(""));
      return true;
    } catch (DateTimeException forged) {
      return false;
    }
  }

  private static boolean hasTexts(JsonNode list) {
    return list.isArray() && list.valueStream().allMatch(JsonNode::isString);
  }

  /** Returns whether a message has no array and no null at any depth. The agent sends neither. */
  private static boolean hasValues(JsonNode part) {
    return part.isObject()
        ? part.valueStream().allMatch(EntryShape::hasValues)
        : !part.isArray() && !part.isNull();
  }

  private static boolean canBeShown(JsonNode part) {
    return part.isString()
        ? ShownText.isPrintable(part.stringValue())
        : part.propertyStream().allMatch(field -> ShownText.isPrintable(field.getKey()))
            && part.valueStream().allMatch(EntryShape::canBeShown);
  }
}
