package dev.usagetelemetry.capture;

import java.util.HashMap;
import java.util.Map;

/**
 * How many there are of each text.
 *
 * @param byText only the texts that occur
 * @param others how many more there are, whose text is not known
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
