package dev.usagetelemetry.profile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads one JSON object of a profile and refuses unknown keys. Errors name the line. */
final class Keys {

  private final int line;
  private final Map<String, Jsonc> members;

  Keys(Jsonc json, List<String> valid) throws ProfileException {
    this.line = json.line();
    this.members = object(json);
    for (var member : members.entrySet()) {
      if (!valid.contains(member.getKey())) {
        throw member
            .getValue()
            .error(
                "unknown key \""
                    + member.getKey()
                    + "\""
                    + NearestKey.hint(member.getKey(), valid));
      }
    }
  }

  static Map<String, Jsonc> object(@Nullable Jsonc json) throws ProfileException {
    if (json == null) {
      return Map.of();
    }
    if (json instanceof Jsonc.Obj object) {
      return object.members();
    }
    throw json.error("expected an object in braces");
  }

  /**
   * Merges an array of objects into one object, and returns any other value as it is. Profiles use
   * such arrays to keep their keys in order despite formatters that sort keys.
   */
  static Jsonc joined(Jsonc json) throws ProfileException {
    if (!(json instanceof Jsonc.Arr array)
        || array.items().isEmpty()
        || !(array.items().get(0) instanceof Jsonc.Obj)) {
      return json;
    }
    var members = new LinkedHashMap<String, Jsonc>();
    for (var item : array.items()) {
      for (var member : object(item).entrySet()) {
        if (members.put(member.getKey(), member.getValue()) != null) {
          throw item.error("\"" + member.getKey() + "\" appears twice in one array");
        }
      }
    }
    return new Jsonc.Obj(array.line(), members);
  }

  static Jsonc.Str string(Jsonc json) throws ProfileException {
    if (json instanceof Jsonc.Str string) {
      return string;
    }
    throw json.error("expected a string");
  }

  static List<Jsonc.Str> strings(@Nullable Jsonc json) throws ProfileException {
    if (json == null) {
      return List.of();
    }
    if (!(json instanceof Jsonc.Arr array)) {
      return List.of(string(json));
    }
    var strings = new ArrayList<Jsonc.Str>();
    for (var item : array.items()) {
      strings.add(string(item));
    }
    if (strings.isEmpty()) {
      throw json.error("expected at least one string");
    }
    return List.copyOf(strings);
  }

  @Nullable Jsonc get(String key) {
    return members.get(key);
  }

  Jsonc require(String key) throws ProfileException {
    var value = members.get(key);
    if (value == null) {
      throw new ProfileException(line, "\"" + key + "\" is missing");
    }
    return value;
  }

  @Nullable String displayText(String key) throws ProfileException {
    var value = members.get(key);
    return value == null ? null : displayText(key, string(value));
  }

  /**
   * Returns a string as a text that is safe to show to people. Refuses control characters, and
   * shortens a long text.
   */
  static String displayText(String key, Jsonc.Str value) throws ProfileException {
    return ShownText.shortened(printableText(key, value));
  }

  static String printableText(String key, Jsonc.Str value) throws ProfileException {
    var fault = ShownText.unprintable(value.text());
    if (fault != null) {
      throw value.error("\"" + key + "\" " + fault);
    }
    return value.text();
  }

  /**
   * Returns the value of a key, which must be one of the valid words, in upper case like an enum
   * constant.
   *
   * @param otherwise the result if the key is missing
   */
  String constant(String key, List<String> valid, String otherwise) throws ProfileException {
    var word = members.get(key);
    return word == null ? otherwise : constant(string(word), valid);
  }

  static String constant(Jsonc.Str word, List<String> valid) throws ProfileException {
    if (!valid.contains(word.text())) {
      throw word.error(
          "unknown value \"" + word.text() + "\"" + NearestKey.hint(word.text(), valid));
    }
    return word.text().toUpperCase(Locale.ROOT);
  }

  boolean isTrue(String key) throws ProfileException {
    var value = members.get(key);
    if (value == null) {
      return false;
    }
    if (value instanceof Jsonc.Bool bool) {
      return bool.value();
    }
    throw value.error("expected true or false");
  }
}
