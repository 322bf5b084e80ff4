package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.report.FieldSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The fields that are new, changed or gone between two releases. */
record FieldChanges(FieldSet old, FieldSet now) {

  /** What has happened to a field. */
  enum Kind {
    ADDED,
    CHANGED,
    REMOVED;

    /** As it is written on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One field.
   *
   * @param detail follows the key in a document
   */
  record Change(Kind kind, String key, String detail) {}

  List<Change> all() {
    var all = new ArrayList<Change>();
    now.fields()
        .forEach(
            (key, type) -> {
              var before = old.fields().get(key);
              var words = TypeDescriptions.of(type);
              if (before == null) {
                all.add(new Change(Kind.ADDED, key, " (%s)".formatted(words)));
              } else if (!before.equals(type)) {
                var detail = " (%s, was %s)".formatted(words, TypeDescriptions.of(before));
                all.add(new Change(Kind.CHANGED, key, detail));
              }
            });
    for (var key : old.fields().keySet()) {
      if (!now.fields().containsKey(key)) {
        all.add(new Change(Kind.REMOVED, key, ""));
      }
    }
    return all;
  }

  String markdown() {
    if (old.equals(now)) {
      return "No changes: still `%s`.%n".formatted(now.name());
    }
    return all().stream()
        .map(change -> "- %s: %s%s%n".formatted(change.kind(), change.key(), change.detail()))
        .collect(
            Collectors.joining("", "From `%s` to `%s`:%n%n".formatted(old.name(), now.name()), ""));
  }
}
