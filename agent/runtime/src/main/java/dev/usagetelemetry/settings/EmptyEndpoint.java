package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds an operator's empty {@code endpoint}. Where a vendor's or a distribution's endpoint would
 * apply, that evidently means "do not send", and so it counts wherever and however it is written.
 */
public final class EmptyEndpoint {

  private static final String NAME = "usagetelemetryendpoint";

  private EmptyEndpoint() {}

  /**
   * Returns an opt-out if an operator has given an empty endpoint; otherwise an empty list.
   *
   * @param statements the settings from all sources so far
   */
  public static List<Statement> optOuts(List<Statement> statements, ProcessValues process) {
    var where = inSettings(statements);
    try {
      where = where == null ? inOtherSpellings(process) : where;
    } catch (RuntimeException unreadable) {
      // The package consent reports an unreadable source, which counts as an opt-out.
    }
    if (where == null) {
      return List.of();
    }
    var origin = Origin.named(Origin.Kind.EMPTY_ENDPOINT, where.brief());
    return List.of(new Statement(Key.OPTOUT, "true", origin, Authority.OPT_OUT_ONLY));
  }

  private static @Nullable Origin inSettings(List<Statement> statements) {
    for (var each : statements) {
      var kind = each.origin().kind();
      if (each.key().equals(Key.ENDPOINT)
          && each.value().isEmpty()
          && kind != Origin.Kind.DISTRIBUTION
          && kind != Origin.Kind.VENDORS_JAR) {
        return each.origin();
      }
    }
    return null;
  }

  private static @Nullable Origin inOtherSpellings(ProcessValues process) {
    for (var name : process.variables()) {
      if (isEndpoint(name) && isEmpty(process.variable(name))) {
        return Origin.named(Origin.Kind.VARIABLE, name);
      }
    }
    for (var name : process.properties()) {
      if (isEndpoint(name) && isEmpty(process.property(name))) {
        return Origin.named(Origin.Kind.PROPERTY, name);
      }
    }
    for (var word : process.command().split(" ", -1)) {
      var isOption = word.startsWith("-D") || word.startsWith("--");
      var parts = word.substring(isOption ? 2 : 0).split("=", 2);
      // Without an equals sign, the next word may be the value.
      if (parts.length > 1 && isEndpoint(parts[0]) && isEmpty(parts[1])) {
        return Origin.named(Origin.Kind.PROGRAM_ARGUMENT, parts[0]);
      }
    }
    return null;
  }

  private static boolean isEndpoint(String name) {
    return Key.spelling(name).equals(NAME);
  }

  private static boolean isEmpty(@Nullable String value) {
    return value != null && Typed.text(value).isEmpty();
  }
}
