package dev.usagetelemetry.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a yes to an earlier {@link FieldSet} covers of today's.
 *
 * @param fields the keys, with their sections
 * @param tokens for each of them that lists tokens, those that the earlier set listed
 */
public record Coverage(Set<String> fields, Map<String, Set<String>> tokens) {

  /** Of a set that nobody knows. */
  public static final Coverage NONE = new Coverage(Set.of(), Map.of());

  /** Whether it covers a key of a message. A set has one key for all below {@code components}. */
  public boolean covers(String field) {
    var dot = field.indexOf('.');
    return fields.contains(field) || (dot > 0 && fields.contains(field.substring(0, dot)));
  }

  /** Whether it covers a token in a field. */
  public boolean covers(String field, String token) {
    var listed = tokens.get(field);
    return covers(field) && (listed == null || listed.contains(token));
  }

  /** What both cover. */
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
