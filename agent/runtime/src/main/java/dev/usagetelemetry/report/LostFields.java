package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Finds the fields that a message lacks because the server's object behind them was garbage
 * collected, so that the log names each field once.
 */
final class LostFields {

  private final Set<String> named = new HashSet<>();

  /**
   * Returns the fields that {@code parts} lacks because the server's object behind them was garbage
   * collected, except those returned before.
   *
   * @param needsGoneObject tests whether a field, under its top-level key, depends on such an
   *     object
   */
  List<String> newIn(
      Map<String, Profile.Entry> entries,
      Map<String, MessagePart> parts,
      BiPredicate<String, Field> needsGoneObject) {
    var lost = new ArrayList<String>();
    for (var field : Profile.fieldsOf(entries).entrySet()) {
      var key = field.getKey();
      if (MessagePart.ofField(key, parts) == null
          && needsGoneObject.test(key.split("\\.", 2)[0], field.getValue())) {
        lost.add(key);
      }
    }
    lost.removeIf(name -> !named.add(name));
    return lost;
  }
}
