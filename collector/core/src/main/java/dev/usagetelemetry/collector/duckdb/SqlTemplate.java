package dev.usagetelemetry.collector.duckdb;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An immutable SQL text with named placeholders, such as <code>SELECT * FROM ${messages}</code>.
 * Values are inserted as SQL, so the caller must quote untrusted text.
 */
public final class SqlTemplate {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

  private final String text;
  private final Map<String, String> values;

  public SqlTemplate(String text) {
    this(text, Map.of());
  }

  private SqlTemplate(String text, Map<String, String> values) {
    this.text = text;
    this.values = values;
  }

  /**
   * Returns a copy in which one placeholder has a value.
   *
   * @throws IllegalArgumentException if the text has no such placeholder
   */
  public SqlTemplate with(String name, Object value) {
    if (!text.contains("${" + name + "}")) {
      throw new IllegalArgumentException("the query has no placeholder " + name);
    }
    var extended = new HashMap<>(values);
    extended.put(name, value.toString());
    return new SqlTemplate(text, extended);
  }

  /**
   * Returns the finished SQL. Only the template is searched for placeholders, never the values.
   *
   * @throws IllegalStateException if a placeholder has no value
   */
  public String sql() {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(placeholder -> Matcher.quoteReplacement(valueOf(placeholder.group(1))));
  }

  /** Returns the template's text with its placeholders unfilled, for use in a cache key. */
  public String text() {
    return text;
  }

  private String valueOf(String name) {
    var value = values.get(name);
    if (value == null) {
      throw new IllegalStateException("the placeholder " + name + " has no value");
    }
    return value;
  }
}
