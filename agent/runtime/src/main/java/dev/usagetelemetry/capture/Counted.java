package dev.usagetelemetry.capture;

import java.util.HashMap;
import java.util.Map;

/**
 * How often each text was counted.
 *
 * @param byText only the texts that occur
 * @param others the count for everything whose text is unknown or not listed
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
