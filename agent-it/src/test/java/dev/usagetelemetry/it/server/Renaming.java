package dev.usagetelemetry.it.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A profile in which one name is changed. The names are found in its text, without the agent's
 * parser.
 *
 * @param expression the changed one
 */
record Renaming(String expression, String profile) {
  /** What these keys hold is not an expression. */
  private static final Set<String> PROSE = Set.of("about", "of", "deprecated", "else", "setting");

  /** A text, which is no name; a class with its packages; or a member after a dot. */
  private static final Pattern NAME =
      Pattern.compile(
          "'[^']*'|((?<=static\\(|class\\(| is | of )[\\w.$]+)(\\([\\w.$, \\[\\]]*\\)$)?|(\\.[A-Za-z_][\\w$]*)");

  /** The rest of a path that {@code exists} tests: that says that the path may be missing. */
  private static final Pattern TESTED = Pattern.compile("(?:[\\w.$()\\[\\]*]|'[^']*')* exists.*");

  /** One for each place where a profile names a class, a field or a method. */
  static List<Renaming> allOf(String profile) {
    var root =
        (ObjectNode)
            JsonMapper.builder()
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .build()
                .readTree(profile);
    var all = new ArrayList<Renaming>();
    for (var key :
        List.of("capture", "let", "pseudonymKey", "dataDirectory", "optOut", "message")) {
      if (root.has(key)) {
        visit(
            root.get(key),
            changed -> root.set(key, changed),
            text -> all.add(new Renaming(text, root.toString())));
      }
    }
    return all;
  }

  /** Puts each changed form of a value in its place, reports that, and puts the value back. */
  private static void visit(JsonNode value, Consumer<JsonNode> place, Consumer<String> report) {
    if (value.isString()) {
      for (var changed : changed(value.asString())) {
        place.accept(StringNode.valueOf(changed));
        report.accept(changed);
      }
    } else if (value instanceof ObjectNode object) {
      for (var member : List.copyOf(object.properties())) {
        for (var changed : changed(member.getKey())) {
          // The conditions that choose a token are keys.
          var copy = object.deepCopy();
          place.accept(copy.set(changed, copy.remove(member.getKey())));
          report.accept(changed);
        }
        place.accept(object);
        if (!PROSE.contains(member.getKey())) {
          visit(member.getValue(), changed -> object.set(member.getKey(), changed), report);
        }
      }
    } else {
      value.forEach(alternative -> visit(alternative, place, report));
    }
    place.accept(value);
  }

  private static List<String> changed(String text) {
    return NAME.matcher(text)
        .results()
        .map(name -> Math.max(name.end(1), name.end(3)))
        .filter(end -> end >= 0 && !TESTED.matcher(text.substring(end)).matches())
        .map(end -> text.substring(0, end) + "Renamed" + text.substring(end))
        .toList();
  }
}
