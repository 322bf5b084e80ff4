package dev.usagetelemetry.report;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.model.VersionText;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the versions in lists. Their texts come from clients and plug-ins, not from the vendor. */
final class VersionLists {

  private VersionLists() {}

  /** A client can call itself anything, so four numbers count as an address here. */
  static Optional<String> find(String text) {
    return VersionText.find(text).filter(version -> !VersionText.beginsWithAddress(version));
  }

  /**
   * The counts by version, without the texts that are none.
   *
   * @throws ReadingFailed if there are texts but no version, since the tally is not really empty
   */
  static Map<String, Long> count(Map<String, Long> byText) {
    var counts = new TreeMap<String, Long>();
    byText.forEach(
        (text, count) -> find(text).ifPresent(key -> counts.merge(key, count, Long::sum)));
    if (counts.isEmpty() && !byText.isEmpty()) {
      throw new ReadingFailed("was text that is not a version");
    }
    return counts;
  }
}
