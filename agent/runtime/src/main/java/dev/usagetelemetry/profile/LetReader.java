package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code let} part of a profile, which gives names to expressions. A let may use one that
 * is written after it, since formatters sort JSON keys. Cycles are refused.
 */
final class LetReader {

  /**
   * The most named expressions in a profile, limited because reading an operator's profile delays
   * the host application's start.
   */
  private static final int MAX_LETS = 200;

  private final Map<String, Jsonc> written;
  private final FieldReader parser;
  private final Map<String, List<Expr>> ordered = new LinkedHashMap<>();

  /** The chain of lets (named expressions) whose dependencies are being read, to detect cycles. */
  private final List<String> waiting = new ArrayList<>();

  private LetReader(Map<String, Jsonc> written, FieldReader parser) {
    this.written = written;
    this.parser = parser;
  }

  /**
   * Parses the lets (named expressions), and orders each after the lets that it uses.
   *
   * @param names the names of the profile's captures; the names of the lets are added
   */
  static Map<String, List<Expr>> read(@Nullable Jsonc json, Set<String> names)
      throws ProfileException {
    var written = Keys.object(json);
    if (json != null && written.size() > MAX_LETS) {
      throw json.error("a profile has at most " + MAX_LETS + " lets");
    }
    for (var let : written.entrySet()) {
      if (!names.add(ProfileReader.name(let.getKey(), let.getValue()))) {
        throw let.getValue().error("\"" + let.getKey() + "\" is already the name of a capture");
      }
    }
    var reader = new LetReader(written, new FieldReader(names));
    for (var name : written.keySet()) {
      reader.add(name);
    }
    return reader.ordered;
  }

  private void add(String name) throws ProfileException {
    if (ordered.containsKey(name)) {
      return;
    }
    var json = Objects.requireNonNull(written.get(name));
    if (waiting.contains(name)) {
      var cycle = String.join(" -> ", waiting.subList(waiting.indexOf(name), waiting.size()));
      throw json.error("a let cannot depend on itself: " + cycle + " -> " + name);
    }
    var expressions = parser.expressions(json);
    var used = new LinkedHashSet<String>();
    addLetsIn(expressions, used);
    waiting.add(name);
    for (var other : used) {
      add(other);
    }
    waiting.remove(name);
    ordered.put(name, expressions);
  }

  private void addLetsIn(List<Expr> expressions, Set<String> to) {
    for (var expression : expressions) {
      if (expression instanceof Expr.Name name && written.containsKey(name.name())) {
        to.add(name.name());
      }
      addLetsIn(expression.operands(), to);
    }
  }
}
