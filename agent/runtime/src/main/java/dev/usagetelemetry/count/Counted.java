package dev.usagetelemetry.count;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts that are broken down by a text, such as the name of an enum constant.
 *
 * @param others the count that belongs to none of the texts in {@code byText}
 */
public record Counted(Map<String, Long> byText, long others) {

  public long total() {
    return others + byText.values().stream().mapToLong(Long::longValue).sum();
  }

  Counted minus(Counted earlier) {
    var rest = new HashMap<>(byText);
    rest.replaceAll((text, count) -> count - earlier.byText.getOrDefault(text, 0L));
    rest.values().removeIf(count -> count == 0);
    return new Counted(rest, others - earlier.others);
  }
}
