package dev.usagetelemetry.attach;

import java.util.Map;

/**
 * Builds a flat JSON object for the answers to the command line. Does not use Jackson, whose
 * classes should load with the first report and not with an earlier question.
 */
final class JsonText {

  private final StringBuilder text = new StringBuilder("{");

  JsonText put(String key, String value) {
    return putRaw(key, quoted(value));
  }

  JsonText put(String key, long value) {
    return putRaw(key, Long.toString(value));
  }

  JsonText put(String key, Map<String, String> values) {
    var object = new JsonText();
    values.forEach(object::put);
    return putRaw(key, object.toString());
  }

  /** Adds a value that is already JSON. */
  JsonText putRaw(String key, String json) {
    text.append(text.length() > 1 ? ", " : "").append(quoted(key)).append(": ").append(json);
    return this;
  }

  @Override
  public String toString() {
    return text + "}";
  }

  private static String quoted(String value) {
    var quoted = new StringBuilder("\"");
    for (var i = 0; i < value.length(); i++) {
      var c = value.charAt(i);
      if (c == '"' || c == '\\') {
        quoted.append('\\').append(c);
      } else if (c < ' ') {
        quoted.append(String.format("\\u%04x", (int) c));
      } else {
        quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }
}
