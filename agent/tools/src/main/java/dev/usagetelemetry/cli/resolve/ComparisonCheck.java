package dev.usagetelemetry.cli.resolve;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The comparisons of a profile, and whether each can hold. Versions rename constants, so only a
 * comparison that holds in no version is a mistake.
 */
public final class ComparisonCheck {

  /**
   * One comparison.
   *
   * @param text of the expression
   * @param isAlternative whether it has an alternative, perhaps for another version
   */
  private record Comparison(String text, boolean isAlternative) {}

  /** Why it never holds; empty if it may. */
  private final Map<Comparison, Optional<String>> whyNever = new LinkedHashMap<>();

  /**
   * Adds a comparison.
   *
   * @param why it never holds; null if it may
   */
  void add(String text, boolean isAlternative, @Nullable String why) {
    add(new Comparison(text, isAlternative), Optional.ofNullable(why));
  }

  /** Adds the comparisons of another version. */
  public void addAll(ComparisonCheck others) {
    others.whyNever.forEach(this::add);
  }

  private void add(Comparison comparison, Optional<String> why) {
    whyNever.merge(comparison, why, (one, other) -> one.isEmpty() ? one : other);
  }

  /**
   * An error for each comparison that never holds, or a note if it has an alternative.
   *
   * @param isOneOfSeveral whether the whole expression is an alternative
   */
  public List<Finding> findings(String where, boolean isOneOfSeveral) {
    var findings = new ArrayList<Finding>();
    whyNever.forEach(
        (comparison, never) ->
            never.ifPresent(
                why -> {
                  var what =
                      "compares with a value that never occurs: " + comparison.text() + ": " + why;
                  findings.add(
                      Finding.of(!isOneOfSeveral && !comparison.isAlternative(), where, what));
                }));
    return findings;
  }
}
