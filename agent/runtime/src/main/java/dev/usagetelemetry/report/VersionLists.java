package dev.usagetelemetry.report;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.model.VersionText;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Extracts the versions from the texts in a list. These texts come from clients and plug-ins, not
 * from the vendor, and so are not trusted.
 */
final class VersionLists {

  private VersionLists() {}

  /**
   * Extracts the version from a text. A client can call itself anything, so four numbers are
   * rejected as a possible IP address.
   */
  static Optional<String> find(String text) {
    return VersionText.find(text).filter(version -> !VersionText.beginsWithAddress(version));
  }

  /**
   * Returns the counts by version, skipping texts that hold no version.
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
