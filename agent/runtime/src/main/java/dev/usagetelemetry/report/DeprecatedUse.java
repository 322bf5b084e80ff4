package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Deprecation;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A deprecated feature that a server was found to use. All its texts come from the profile.
 *
 * @param feature the field's key, followed by a value if only that value is deprecated, as in
 *     {@code connectors.Apr}
 * @param about what the field means
 */
public record DeprecatedUse(String feature, String about, Deprecation deprecation) {

  static List<DeprecatedUse> in(
      Map<String, Profile.Entry> entries, Map<String, MessagePart> values) {
    var found = new ArrayList<DeprecatedUse>();
    Profile.fieldsOf(entries)
        .forEach((key, field) -> add(key, field, MessagePart.ofField(key, values), found));
    return found;
  }

  private static void add(
      String key, Field field, @Nullable MessagePart value, List<DeprecatedUse> to) {
    for (var deprecation : field.deprecations()) {
      var token = deprecation.token();
      if (value != null && shows(value, token)) {
        to.add(
            new DeprecatedUse(
                token.isEmpty() ? key : key + "." + token, field.about(), deprecation));
      }
    }
  }

  private static boolean shows(MessagePart value, String token) {
    if (value instanceof MessagePart.Tally tally) {
      return token.isEmpty()
          ? tally.counts().values().stream().anyMatch(count -> count > 0)
          : tally.counts().getOrDefault(token, 0L) > 0;
    }
    return (value instanceof Value.Flag flag && flag.value())
        || (value instanceof Value.Count count && count.value() > 0)
        || (value instanceof Value.Token word && word.name().equals(token));
  }

  public String describe() {
    var meaning = about.isEmpty() ? "" : " (" + about + ")";
    return (feature + meaning + ". " + deprecation.advice()).strip();
  }
}
