package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Copies into each counting hook the texts by which the profile's {@code tally} fields count its
 * calls, since the hook fires long before the fields of a built-in profile are parsed.
 */
final class CountedTexts {

  private CountedTexts() {}

  static List<Hook> addTo(List<Hook> hooks, Map<String, Profile.Entry> message) {
    return hooks.stream()
        .map(hook ->
            hook.counts() && hook.label().isEmpty()
                ? hook.counting(textsOf(hook.slot(), message))
                : hook)
        .toList();
  }

  private static List<String> textsOf(String capture, Map<String, Profile.Entry> message) {
    var texts = new TreeSet<String>();
    for (var entry : message.values()) {
      if (entry instanceof Field field
          && field.kind() instanceof FieldKind.Tally tally
          && field.captureNames().contains(capture)) {
        texts.addAll(tally.vocabulary().tokens().keySet());
      }
    }
    return List.copyOf(texts);
  }
}
