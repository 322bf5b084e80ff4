package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.profile.ExprText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Finds expressions whose result has the wrong type, such as a string for a flag. Only the first
 * server version with the problem is reported.
 */
final class ResultTypeCheck {

  private final Versions versions;

  ResultTypeCheck(Versions versions) {
    this.versions = versions;
  }

  List<Finding> values(String where, FieldKind kind, List<Expr> expressions) {
    return check(
        where,
        kind.key(),
        expressions,
        kind.canRevealText() ? TypeResolver::resolveAmount : TypeResolver::resolve,
        (resolver, type) -> resolver.values().fits(kind, type));
  }

  /**
   * Checks that the results of expressions have a type that {@code fits} accepts.
   *
   * @param wanted describes that type in the finding, after the word "expected"
   */
  List<Finding> check(
      String where,
      String wanted,
      List<Expr> expressions,
      BiPredicate<TypeResolver, JavaType> fits) {
    return check(where, wanted, expressions, TypeResolver::resolve, fits);
  }

  private List<Finding> check(
      String where,
      String wanted,
      List<Expr> expressions,
      BiFunction<TypeResolver, Expr, ResolvedType> resolve,
      BiPredicate<TypeResolver, JavaType> fits) {
    var findings = new ArrayList<Finding>();
    for (var expression : expressions) {
      for (var version : versions.byName().entrySet()) {
        var resolver = version.getValue();
        if (resolve.apply(resolver, expression) instanceof Types types
            && types.types().stream().noneMatch(type -> fits.test(resolver, type))) {
          findings.add(
              Finding.error(
                  where,
                  "expected %s, but %s is %s in %s"
                      .formatted(
                          wanted, ExprText.of(expression), types.first(), version.getKey())));
          break;
        }
      }
    }
    return findings;
  }
}
