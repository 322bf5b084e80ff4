package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.resolve.ComparisonCheck;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Finds keys in a field's {@code of} table (from the server's values to sent words) that can never
 * occur, such as an enum constant's old name. The renamed constant would silently be sent as the
 * fallback word.
 */
final class TokenTableCheck {
  private TokenTableCheck() {}

  /**
   * Reports each key of a field's {@code of} table (from the server's values to sent words) that
   * can occur in no version of the server.
   */
  static List<Finding> findings(
      String where,
      Vocabulary table,
      List<Expr> alternatives,
      BiFunction<TypeResolver, Expr, ResolvedType> values,
      Versions versions) {
    var compared = new ComparisonCheck();
    var knowsAllAlternatives = true;
    for (var alternative : alternatives) {
      var resolves = false;
      for (var resolver : versions.all()) {
        if (values.apply(resolver, alternative) instanceof Types types) {
          resolves = true;
          for (var text : table.tokens().keySet()) {
            compared.add(text, resolver.whyNever(types, text));
          }
        }
      }
      knowsAllAlternatives &= resolves;
    }
    var whyNever = compared.mistakes();
    var reachable = new HashMap<>(table.tokens());
    reachable.keySet().removeAll(whyNever.keySet());
    var findings = new ArrayList<Finding>();
    for (var text : whyNever.entrySet()) {
      // A table key that never occurs is only a note if a possible key maps to the same word, or if
      // one of the field's expressions resolves in none of the given server versions.
      var isMistake =
          knowsAllAlternatives && !reachable.containsValue(table.tokens().get(text.getKey()));
      findings.add(
          Finding.of(isMistake, where, "lists a value that never occurs: " + text.getValue()));
    }
    return findings;
  }
}
