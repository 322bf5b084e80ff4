package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.report.SentType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Describes the types of fields in words for the documents. The words come from {@code types.json}.
 */
final class TypeDescriptions {

  private static final JsonNode WORDS = JsonMapper.shared().readTree(Documents.read("types.json"));

  private TypeDescriptions() {}

  static String of(SentType sent) {
    return words(sent.reduction().name()).formatted(of(sent.type()));
  }

  static String of(FieldType type, Field.Unit unit) {
    return unit == Field.Unit.NONE ? of(type) : words(unit.name()).formatted(of(type));
  }

  static String of(FieldType type) {
    return type.match(
        plain -> words(plain.name()),
        listed -> words(listed.listing().name()).formatted(tokens(listed)),
        FieldType.Foreign::code);
  }

  /**
   * Describes a field's type, with a remark that its allowed words are listed below the document's
   * table.
   */
  static String withList(FieldType type) {
    return words("LISTED_BELOW").formatted(of(type));
  }

  /** Describes how {@code precision=coarse} changes a profile's field; empty if it does not. */
  static String rounding(String key, FieldType type) {
    var kind = type.match(Enum::name, listed -> listed.listing().name(), FieldType.Foreign::code);
    return WORDS.path("ROUNDING").path(key.equals("tag") ? key : kind).asString("");
  }

  private static String tokens(FieldType.Listed type) {
    return LongList.isNeededFor(type)
        ? words("MANY").formatted(type.tokens().size())
        : String.join(", ", type.tokens());
  }

  private static String words(String key) {
    return WORDS.required(key).asString();
  }
}
