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
  /** Why a comparison never holds, by its text; empty if it may. */
  private final Map<String, Optional<String>> whyNever = new LinkedHashMap<>();

  /**
   * Adds a comparison.
   *
   * @param why it never holds; null if it may
   */
  void add(String text, @Nullable String why) {
    merge(text, Optional.ofNullable(why));
  }

  /** Adds the comparisons of another version. */
  public void addAll(ComparisonCheck others) {
    others.whyNever.forEach(this::merge);
  }

  private void merge(String text, Optional<String> why) {
    whyNever.merge(text, why, (one, other) -> one.isEmpty() ? one : other);
  }

  /** What is wrong with each comparison that never holds. */
  public List<String> mistakes() {
    var mistakes = new ArrayList<String>();
    whyNever.forEach(
        (text, never) ->
            never.ifPresent(
                why ->
                    mistakes.add("compares with a value that never occurs: " + text + ": " + why)));
    return mistakes;
  }
}
