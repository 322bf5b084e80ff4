package dev.usagetelemetry.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The part of today's fields that an opt-in to an earlier {@link FieldSet} covers.
 *
 * @param fields the covered keys, with their sections
 * @param tokens for each covered field with a list of tokens, the tokens that the earlier set
 *     listed
 */
public record Coverage(Set<String> fields, Map<String, Set<String>> tokens) {

  /** Covers nothing. This is the coverage of an opt-in that names an unknown set of fields. */
  public static final Coverage NONE = new Coverage(Set.of(), Map.of());

  /**
   * Returns whether the opt-in covers a key of a message: the key itself or its whole section is
   * listed, as {@code components} is.
   */
  public boolean covers(String field) {
    var dot = field.indexOf('.');
    return fields.contains(field) || (dot > 0 && fields.contains(field.substring(0, dot)));
  }

  /**
   * Returns whether the opt-in covers a field and, if it lists tokens (allowed words) for that
   * field, this token.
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
