package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Remembers which deprecated features a server was found to use, so that each is logged once. */
final class DeprecatedFeatures {

  /**
   * The deprecated features that were found in use, by name. The map is concurrent, since the
   * command {@code status} reads it during a report.
   */
  private final Map<String, DeprecatedUse> inUse = new ConcurrentSkipListMap<>();

  List<DeprecatedUse> inUse() {
    return List.copyOf(inUse.values());
  }

  List<DeprecatedUse> newIn(Map<String, Profile.Entry> entries, Map<String, MessagePart> values) {
    var found = DeprecatedUse.in(entries, values);
    found.removeIf(use -> inUse.putIfAbsent(use.feature(), use) != null);
    return found;
  }

  static Map<String, Profile.Entry> marked(Map<String, Profile.Entry> entries) {
    var marked = new LinkedHashMap<String, Profile.Entry>();
    entries.forEach((key, entry) -> {
      if (entry instanceof Profile.Section section) {
        var fields = new LinkedHashMap<>(section.fields());
        fields.values().removeIf(field -> field.deprecations().isEmpty());
        if (!fields.isEmpty()) {
          marked.put(key, new Profile.Section(fields));
        }
      } else if (!((Field) entry).deprecations().isEmpty()) {
        marked.put(key, entry);
      }
    });
    return marked;
  }
}
