package dev.usagetelemetry.report;

import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Extracts versions from texts that come from clients and plug-ins, and so are not trusted. */
final class VersionLists {

  private VersionLists() {}

  /**
   * Returns the version with which a text begins; empty if it has none or begins like an IPv4
   * address, since a client can call itself anything.
   */
  static Optional<String> find(String text) {
    return VersionText.find(text).filter(version -> !VersionText.beginsWithAddress(version));
  }

  /**
   * Adds up counts by the version in each text, and skips texts without one.
   *
   * @throws ReadingFailed if there are texts but no version, since an empty result would be wrong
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
