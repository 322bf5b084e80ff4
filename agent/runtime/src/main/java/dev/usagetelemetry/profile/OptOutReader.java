package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@code optOut} of a profile: the product's own switch. */
final class OptOutReader {

  static final List<String> KEYS = List.of("if", "setting", "wholeJvm");

  private OptOutReader() {}

  /** The setting, in the words of the disclosure; empty without a switch. */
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

  /** Empty without a switch. */
  static List<Expr> condition(@Nullable Jsonc json, FieldReader fields) throws ProfileException {
    return json == null ? List.of() : fields.expressions(new Keys(json, KEYS).require("if"));
  }
}
