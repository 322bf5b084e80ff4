package dev.usagetelemetry.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The current message fields that an opt-in to an earlier {@link FieldSet} still permits.
 *
 * @param fields the permitted keys, with their sections
 * @param tokens the permitted words of each field whose words come from a fixed list
 */
public record Coverage(Set<String> fields, Map<String, Set<String>> tokens) {

  /** Covers nothing. This is the coverage of an opt-in that names an unknown set of fields. */
  public static final Coverage NONE = new Coverage(Set.of(), Map.of());

  /**
   * Returns whether the opt-in covers a message key, either by itself or through its whole section,
   * such as {@code components}.
   */
  public boolean covers(String field) {
    var dot = field.indexOf('.');
    return fields.contains(field) || (dot > 0 && fields.contains(field.substring(0, dot)));
  }

  /**
   * Returns whether the opt-in covers a field and this token (a word from the field's fixed list).
   * A covered field without such a list allows any token.
   */
  public boolean covers(String field, String token) {
    var listed = tokens.get(field);
    return covers(field) && (listed == null || listed.contains(token));
  }

  public Coverage and(Coverage other) {
    var listed = new HashMap<>(tokens);
    other.tokens.forEach((field, others) -> listed.merge(field, others, Coverage::common));
    return new Coverage(common(fields, other.fields), listed);
  }

  private static Set<String> common(Set<String> one, Set<String> other) {
    var common = new HashSet<>(one);
    common.retainAll(other);
    return common;
  }
}
