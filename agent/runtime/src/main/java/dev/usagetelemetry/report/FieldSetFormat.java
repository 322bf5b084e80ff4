package dev.usagetelemetry.report;

import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.model.FieldType.Listing;
import dev.usagetelemetry.model.FieldType.Plain;
import dev.usagetelemetry.report.SentType.Reduction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The stored format of a {@link FieldSet}: {@code KEY=CODE} for each field, where the code names
 * its type. Vendors' jars store it, and operators opt in by its hash.
 *
 * <p>The codes look like English, but no spelling may ever change: existing opt-ins would stop
 * counting. The words for people are in the command line's templates.
 */
final class FieldSetFormat {

  private static final String BETWEEN_TOKENS = ", ";

  private FieldSetFormat() {}

  static String write(Map<String, SentType> fields, String separator) {
    return fields.entrySet().stream()
        .map(field ->
            field.getKey()
                + "="
                + code(field.getValue().type())
                + suffix(field.getValue().reduction()))
        .collect(Collectors.joining(separator));
  }

  /** Parses the fields and their types, as {@link #write} of any release has written them. */
  static Map<String, SentType> read(String text, String separator) {
    var fields = new TreeMap<String, SentType>();
    for (var field : text.split(separator, -1)) {
      var equals = field.indexOf('=');
      fields.put(field.substring(0, Math.max(equals, 0)), sentType(field.substring(equals + 1)));
    }
    return fields;
  }

  private static String code(FieldType type) {
    return type.match(
        FieldSetFormat::plainCode,
        listed -> prefix(listed.listing()) + String.join(BETWEEN_TOKENS, listed.tokens()),
        FieldType.Foreign::code);
  }

  private static String prefix(Listing listing) {
    return switch (listing) {
      case TOKEN -> "one of ";
      case TALLY -> "count of each of ";
      case USE_TALLY -> "uses of each of ";
      case VERSIONS -> "version of each of ";
      case MEMBERS -> "pseudonym to one of ";
    };
  }

  private static String plainCode(Plain type) {
    return switch (type) {
      case WHOLE -> "whole number";
      case COUNT -> "count";
      case USES -> "uses";
      case PEAK -> "peak";
      case VERSION_TALLY -> "count of each version";
      case FLAG -> "true or false";
      case VERSION -> "version";
      case PSEUDONYM -> "pseudonym";
      case TIME_SPAN -> "time span";
      case ARCHITECTURE -> "one of X86, X64, Arm, Arm64 and its like";
      case COMPONENTS -> "profile to version";
      case RANDOM_ID -> "random id";
    };
  }

  private static String suffix(Reduction reduction) {
    return switch (reduction) {
      case NONE -> "";
      case COARSE -> " (coarse)";
      case OF_ONE_RUN -> " (of one run)";
      case OF_STORED_KEY -> " (of a stored key)";
    };
  }

  private static SentType sentType(String code) {
    for (var reduction : Reduction.values()) {
      var suffix = suffix(reduction);
      if (reduction != Reduction.NONE && code.endsWith(suffix)) {
        return new SentType(type(code.substring(0, code.length() - suffix.length())), reduction);
      }
    }
    return new SentType(type(code), Reduction.NONE);
  }

  private static FieldType type(String code) {
    for (var plain : Plain.values()) {
      if (code.equals(code(plain))) {
        return plain;
      }
    }
    for (var listing : Listing.values()) {
      if (code.startsWith(prefix(listing))) {
        return listing.of(tokens(code, prefix(listing)));
      }
    }
    return new FieldType.Foreign(code);
  }

  private static List<String> tokens(String code, String prefix) {
    return List.of(code.substring(prefix.length()).split(BETWEEN_TOKENS, -1));
  }
}
