package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.report.SentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields that are new, changed or gone between two releases. */
record FieldChanges(FieldSet old, FieldSet now) {

  private static final int TOKENS_AT_A_GLANCE = 12;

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
              if (before == null) {
                all.add(new Change(Kind.ADDED, key, " (%s)".formatted(TypeDescriptions.of(type))));
              } else if (!before.equals(type)) {
                all.add(new Change(Kind.CHANGED, key, " (%s)".formatted(change(before, type))));
              }
            });
    for (var key : old.fields().keySet()) {
      if (!now.fields().containsKey(key)) {
        all.add(new Change(Kind.REMOVED, key, ""));
      }
    }
    return all;
  }

  /** Nobody finds the difference between two long lists. */
  private static String change(SentType before, SentType now) {
    if (before.reduction() == now.reduction()
        && before.type() instanceof FieldType.Listed had
        && now.type() instanceof FieldType.Listed has
        && had.listing() == has.listing()
        && had.tokens().size() + has.tokens().size() > TOKENS_AT_A_GLANCE) {
      return Stream.of(only("new", has, had), only("gone", had, has))
          .flatMap(Optional::stream)
          .collect(Collectors.joining("; "));
    }
    return TypeDescriptions.of(now) + ", was " + TypeDescriptions.of(before);
  }

  private static Optional<String> only(String word, FieldType.Listed one, FieldType.Listed other) {
    var tokens = new TreeSet<>(one.tokens());
    other.tokens().forEach(tokens::remove);
    return tokens.isEmpty()
        ? Optional.empty()
        : Optional.of(word + ": " + String.join(", ", tokens));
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
