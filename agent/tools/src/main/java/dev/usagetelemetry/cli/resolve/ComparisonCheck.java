package dev.usagetelemetry.cli.resolve;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the comparisons in a profile that can never be true. A server's versions may rename an enum
 * constant, so a comparison is a mistake only if it can be true in none of them.
 */
public final class ComparisonCheck {
  /**
   * For the text of each comparison, the reason why it can never be true, or empty if it can be
   * true.
   */
  private final Map<String, Optional<String>> whyNever = new LinkedHashMap<>();

  public void add(String text, @Nullable String why) {
    merge(text, Optional.ofNullable(why));
  }

  public void addAll(ComparisonCheck others) {
    others.whyNever.forEach(this::merge);
  }

  private void merge(String text, Optional<String> why) {
    whyNever.merge(text, why, (one, other) -> one.isEmpty() ? one : other);
  }

  /** Returns the reason for each comparison that can be true in no version, by its text. */
  public Map<String, String> mistakes() {
    var mistakes = new LinkedHashMap<String, String>();
    whyNever.forEach((text, never) -> never.ifPresent(why -> mistakes.put(text, why)));
    return mistakes;
  }
}
