package dev.usagetelemetry.capture;

import java.util.HashMap;
import java.util.Map;

/**
 * The counts of a counter or a tally.
 *
 * @param byText the count for each text that occurs
 * @param others the count that belongs to none of these texts
 */
public record Counted(Map<String, Long> byText, long others) {

  long total() {
    return others + byText.values().stream().mapToLong(Long::longValue).sum();
  }

  Counted minus(Counted earlier) {
    var rest = new HashMap<>(byText);
    rest.replaceAll((text, count) -> count - earlier.byText.getOrDefault(text, 0L));
    rest.values().removeIf(count -> count == 0);
    return new Counted(rest, others - earlier.others);
  }
}
