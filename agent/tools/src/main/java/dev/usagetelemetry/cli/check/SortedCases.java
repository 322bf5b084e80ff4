package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.profile.Jsonc;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns if a JSON formatter seems to have sorted a profile's conditions, whose order matters
 * because the first true one chooses the value to send. The sign of a formatter is that the
 * top-level keys are in alphabetical order too.
 */
final class SortedCases {

  private static final String NOTE =
      "the keys of this profile are sorted, and the first true condition counts; to keep their"
          + " order, write [{ CONDITION: TOKEN }, { CONDITION: TOKEN }]";

  private SortedCases() {}

  static List<Finding> notes(Jsonc profile) {
    var notes = new ArrayList<Finding>();
    if (profile instanceof Jsonc.Obj root
        && isSorted(root)
        && root.members().get("message") instanceof Jsonc.Obj message) {
      search("message", message, notes);
    }
    return notes;
  }

  private static void search(String where, Jsonc.Obj object, List<Finding> notes) {
    object
        .members()
        .forEach((key, value) -> {
          if (value instanceof Jsonc.Obj inner && !key.equals("of")) {
            if (List.of("token", "state").contains(key) && isCases(inner)) {
              notes.add(Finding.note(where, NOTE));
            } else {
              search(where + "." + key, inner, notes);
            }
          }
        });
  }

  /**
   * Returns whether an object has several keys in alphabetical order, and only capitalized words as
   * values. This distinguishes a sorted table of conditions from a field that is merely named
   * {@code state}.
   */
  private static boolean isCases(Jsonc.Obj object) {
    return object.members().size() > 1
        && isSorted(object)
        && object.members().values().stream()
            .allMatch(each -> each instanceof Jsonc.Str text && text.text().matches("[A-Z]\\w*"));
  }

  private static boolean isSorted(Jsonc.Obj object) {
    var keys = List.copyOf(object.members().keySet());
    return keys.equals(keys.stream().sorted().toList())
        || keys.equals(keys.stream().sorted(String.CASE_INSENSITIVE_ORDER).toList());
  }
}
