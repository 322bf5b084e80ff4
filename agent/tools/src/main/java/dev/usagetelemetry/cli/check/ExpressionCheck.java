package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.ComparisonCheck;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.ResolutionNotes;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Resolves one expression of a profile in all versions of the server, and reports the problems in
 * its steps.
 */
final class ExpressionCheck {
  private final Profile profile;
  private final Versions versions;
  private final CommonCauses causes;
  private int partlyFollowed;

  ExpressionCheck(Profile profile, Versions versions, CommonCauses causes) {
    this.profile = profile;
    this.versions = versions;
    this.causes = causes;
  }

  int partlyFollowed() {
    return partlyFollowed;
  }

  /**
   * Returns the problems inside an expression, such as missing operands, impossible comparisons and
   * side effects. That the whole expression has no value is left for the caller to report.
   */
  List<Finding> findings(String where, Function<TypeResolver, ResolvedType> resolving) {
    var all = new ArrayList<ResolutionNotes>();
    Map<String, ResolutionNotes> withValue = new LinkedHashMap<>();
    versions
        .byName()
        .forEach((version, resolver) -> {
          var notes = resolver.beginNotes();
          all.add(notes);
          if (!(resolving.apply(resolver) instanceof Missing)) {
            withValue.put(version, notes);
          }
          resolver.beginNotes();
        });
    var findings = new ArrayList<>(OperandCheck.findings(where, withValue, causes));
    var compared = new ComparisonCheck();
    all.forEach(each -> compared.addAll(each.comparisons));
    for (var mistake : compared.mistakes().entrySet()) {
      var what = "compares with a value that never occurs: " + mistake.getKey();
      findings.add(Finding.of(!withValue.isEmpty(), where, what + ": " + mistake.getValue()));
    }
    for (var what : noted(all, each -> each.refused)) {
      findings.add(Finding.error(where, "a profile can only read: " + what));
    }
    for (var what : noted(all, each -> each.sideEffects)) {
      findings.add(Finding.of(!isSlow(where), where, "does more than read: " + what));
    }
    for (var what : noted(all, each -> each.ofSubclasses)) {
      findings.add(Finding.note(where, what + ", but a subclass may have it"));
    }
    // Find a member that is tested with "exists", and that each version of the server lacks.
    noted(all, each -> each.testedWithExists).stream()
        .filter(each -> all.stream().allMatch(notes -> notes.testedWithExists.contains(each)))
        .filter(each -> !causes.isKnown(each))
        .findFirst()
        .ifPresent(each ->
            findings.add(
                Finding.note(where, "exists in no version, so it is always false: " + each.why())));
    var untyped = noted(all, each -> each.untyped);
    if (!untyped.isEmpty()) {
      partlyFollowed++;
      findings.add(
          Finding.note(
              where,
              "could be followed only to "
                  + String.join(", ", untyped)
                  + ": the class files do not give its type"));
    }
    return findings;
  }

  /**
   * Marks the captured objects and named expressions that this expression tests with {@code exists}
   * as ones that the profile can do without.
   */
  void excuseWhatIsTested(Expr expression) {
    if (expression instanceof Expr.Unary unary && unary.question() == Expr.Question.EXISTS) {
      causes.excuse(unary.of(), profile.lets());
    }
    expression.operands().forEach(this::excuseWhatIsTested);
  }

  /**
   * Returns whether the profile lists this field or its section as {@code slow}. Such a field may
   * query a database, so a side effect found in a called method's body is only a note there.
   */
  private boolean isSlow(String where) {
    return profile.slow().stream()
        .anyMatch(key -> (where + ".").startsWith("message." + key + "."));
  }

  private static <T> List<T> noted(
      List<ResolutionNotes> notes, Function<ResolutionNotes, Set<T>> which) {
    return notes.stream().flatMap(each -> which.apply(each).stream()).distinct().toList();
  }
}
