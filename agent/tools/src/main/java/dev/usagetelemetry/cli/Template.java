package dev.usagetelemetry.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fills in templates, in the part of the language Mustache that our documents need.
 *
 * <ul>
 *   <li>{@code {{name}}} is a value, and {@code {{{name}}}} the same without escaping.
 *   <li>The text between {@code {{#name}}} and {@code {{/name}}} appears for each item of a list,
 *       or once for a value. With {@code ^} instead, it appears if the list or the value is empty.
 *   <li>{@code {{>file}}} is another template.
 * </ul>
 *
 * @param escape makes a text safe in this kind of document
 */
record Template(UnaryOperator<String> escape) {

  /** A tag that is not a value disappears with its line if it is alone there. */
  private static final Pattern ALONE = Pattern.compile("(?m)^(\\{\\{[#^/>][\\w.-]+}})\\n");

  private static final Pattern PART =
      Pattern.compile("(?s)\\{\\{(?:([#^])([\\w.-]+)}}(.*?)\\{\\{/\\2}}|([{>]?)([\\w.-]+)}}}?)");

  /** Fills it in with the values of a record or a map. */
  String fill(String text, Object values) {
    return fill(ALONE.matcher(text).replaceAll("$1"), List.of(values));
  }

  /** The scopes are where a name is looked up, the innermost first. */
  private String fill(String text, List<Object> scopes) {
    return PART.matcher(text).replaceAll(part -> Matcher.quoteReplacement(fill(part, scopes)));
  }

  private String fill(MatchResult part, List<Object> scopes) {
    if (part.group(1) != null) {
      var items = items(value(part.group(2), scopes));
      return part.group(1).equals("#")
          ? repeat(part.group(3), items, scopes)
          : items.isEmpty() ? fill(part.group(3), scopes) : "";
    }
    var name = part.group(5);
    return switch (part.group(4)) {
      case ">" -> fill(ALONE.matcher(Documents.read(name)).replaceAll("$1"), scopes);
      case "{" -> value(name, scopes).toString();
      default -> escape.apply(value(name, scopes).toString());
    };
  }

  private String repeat(String text, List<?> items, List<Object> scopes) {
    var all = new StringBuilder();
    for (var i = 0; i < items.size(); i++) {
      var inner = new ArrayList<Object>();
      inner.add(Map.of("-first", i == 0, "-last", i == items.size() - 1));
      inner.add(items.get(i));
      inner.addAll(scopes);
      all.append(fill(text, inner));
    }
    return all.toString();
  }

  private static List<?> items(Object value) {
    return value instanceof List<?> list
        ? list
        : value.equals(false) || value.equals("") ? List.of() : List.of(value);
  }

  private static Object value(String name, List<Object> scopes) {
    var names = name.split("\\.", 2);
    for (var scope : scopes) {
      var value = scope instanceof Map<?, ?> map ? map.get(names[0]) : component(scope, names[0]);
      if (value != null) {
        return names.length == 1 ? value : value(names[1], List.of(value));
      }
    }
    throw new IllegalArgumentException("a template asks for " + name);
  }

  /** What a method of this name returns; null if the value has none. */
  private static @Nullable Object component(Object record, String name) {
    try {
      var method = record.getClass().getDeclaredMethod(name);
      method.setAccessible(true);
      return method.invoke(record);
    } catch (NoSuchMethodException elsewhere) {
      return null;
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(name, failed);
    }
  }
}
