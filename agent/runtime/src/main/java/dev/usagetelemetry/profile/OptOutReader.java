package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code optOut} part of a profile, which describes the product's own telemetry switch.
 */
final class OptOutReader {

  static final List<String> KEYS = List.of("if", "setting", "wholeJvm");

  private OptOutReader() {}

  /**
   * Returns the name of the product's own telemetry switch, as the disclosure shows it; empty if
   * the profile has none.
   */
  static Optional<String> setting(@Nullable Jsonc json) throws ProfileException {
    if (json == null) {
      return Optional.empty();
    }
    var setting = Keys.string(new Keys(json, KEYS).require("setting"));
    if (setting.text().isBlank()) {
      throw setting.error("\"setting\" is empty");
    }
    return Optional.of(Keys.displayText("setting", setting));
  }

  static boolean isForWholeJvm(@Nullable Jsonc json) throws ProfileException {
    return json != null && new Keys(json, KEYS).isTrue("wholeJvm");
  }

  /**
   * Returns the expressions that test whether the product's own telemetry switch opts out; empty if
   * the profile has none.
   */
  static List<Expr> condition(@Nullable Jsonc json, FieldReader fields) throws ProfileException {
    return json == null ? List.of() : fields.expressions(new Keys(json, KEYS).require("if"));
  }

  /**
   * Marks the hooks whose single objects the switch reads, since a hook fires long before the
   * expressions of a built-in profile are parsed.
   */
  static List<Hook> markHooks(
      List<Hook> hooks, List<Expr> condition, Map<String, List<Expr>> lets) {
    if (condition.isEmpty()) {
      return hooks;
    }
    var read = CaptureNames.in(condition, lets);
    var marked = new ArrayList<Hook>();
    for (var hook : hooks) {
      marked.add(read.contains(hook.slot()) && !hook.accumulates() ? hook.readBySwitch() : hook);
    }
    return List.copyOf(marked);
  }
}
