package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.Paths;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Finds the texts in a table of tokens that the value never has, such as a renamed constant of an
 * enum. The server's new text would silently become the token in {@code else}.
 */
final class TokenTableCheck {
  private TokenTableCheck() {}

  /**
   * The findings for one table.
   *
   * @param values where an alternative leads that gives the value to look up
   */
  static List<Finding> findings(
      String where,
      Vocabulary table,
      List<Expr> alternatives,
      BiFunction<Paths, Expr, ResolvedType> values,
      Versions versions) {
    var whyNever = new LinkedHashMap<String, Optional<String>>();
    var knowsAllAlternatives = true;
    for (var alternative : alternatives) {
      var resolves = false;
      for (var paths : versions.all()) {
        if (values.apply(paths, alternative) instanceof Types types) {
          resolves = true;
          for (var text : table.tokens().keySet()) {
            whyNever.merge(
                text, paths.whyNever(types, text), (one, other) -> one.isEmpty() ? one : other);
          }
        }
      }
      knowsAllAlternatives &= resolves;
    }
    var reachable =
        whyNever.keySet().stream()
            .filter(text -> whyNever.getOrDefault(text, Optional.empty()).isEmpty())
            .map(table.tokens()::get)
            .toList();
    var findings = new ArrayList<Finding>();
    for (var text : whyNever.entrySet()) {
      // Another text for the token is an alternative, as is an expression for another version.
      var isMistake =
          knowsAllAlternatives && !reachable.contains(table.tokens().get(text.getKey()));
      text.getValue()
          .ifPresent(
              why ->
                  findings.add(
                      Finding.of(isMistake, where, "lists a value that never occurs: " + why)));
    }
    return findings;
  }
}
