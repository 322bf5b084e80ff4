package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.report.SentType;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Describes the types of fields to people, with the words in {@code types.json}. */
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
    if (type instanceof FieldType.Token token) {
      return listing("TOKEN", token.tokens());
    } else if (type instanceof FieldType.Tally tally) {
      return listing("TALLY", tally.tokens());
    } else if (type instanceof FieldType.UseTally tally) {
      return listing("USE_TALLY", tally.tokens());
    } else if (type instanceof FieldType.Versions versions) {
      return listing("VERSIONS", versions.tokens());
    } else if (type instanceof FieldType.Members members) {
      return listing("MEMBERS", members.tokens());
    } else if (type instanceof FieldType.Foreign foreign) {
      return foreign.code();
    }
    return words(((FieldType.Plain) type).name());
  }

  private static String listing(String key, List<String> tokens) {
    return words(key).formatted(String.join(", ", tokens));
  }

  private static String words(String key) {
    return WORDS.required(key).asString();
  }
}
