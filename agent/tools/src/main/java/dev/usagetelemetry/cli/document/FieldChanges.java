package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.report.SentType;
import java.util.ArrayList;
import java.util.HashSet;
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
    /** Any of the next three. */
    CHANGED,
    /** Its list has a new token. */
    GROWN,
    /** Its list has lost a token. */
    SHRUNK,
    /** It has another type, or another precision. */
    RETYPED,
    REMOVED;

    /** Says that this has happened to a field. */
    String of(String key) {
      return key + (this == GROWN || this == SHRUNK ? " has " : " was ") + this;
    }

    /** As it is written on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One field.
   *
   * @param ways in which it has changed, if it has
   * @param detail follows the key in a document
   */
  record Change(Kind kind, List<Kind> ways, String key, String detail) {

    /** Its kind, and the finer ones. */
    Stream<Kind> kinds() {
      return Stream.concat(Stream.of(kind), ways.stream());
    }
  }

  List<Change> all() {
    var all = new ArrayList<Change>();
    now.fields()
        .forEach(
            (key, type) -> {
              var before = old.fields().get(key);
              if (before == null) {
                all.add(
                    new Change(
                        Kind.ADDED, List.of(), key, " (%s)".formatted(TypeDescriptions.of(type))));
              } else if (!before.equals(type)) {
                all.add(
                    new Change(
                        Kind.CHANGED,
                        ways(before, type),
                        key,
                        " (%s)".formatted(change(before, type))));
              }
            });
    for (var key : old.fields().keySet()) {
      if (!now.fields().containsKey(key)) {
        all.add(new Change(Kind.REMOVED, List.of(), key, ""));
      }
    }
    return all;
  }

  /** The fields, each with its old type, that are gone or have changed by more than new tokens. */
  List<String> outdated() {
    var lines = new ArrayList<String>();
    for (var change : all()) {
      var before = old.fields().get(change.key());
      if (before != null && !change.ways().equals(List.of(Kind.GROWN))) {
        lines.add(change.key() + ": " + TypeDescriptions.of(before));
      }
    }
    return lines;
  }

  private static List<Kind> ways(SentType before, SentType now) {
    var ways = new ArrayList<Kind>();
    if (!now.differsOnlyInTokensFrom(before)) {
      ways.add(Kind.RETYPED);
    }
    if (before.type() instanceof FieldType.Listed had
        && now.type() instanceof FieldType.Listed has) {
      if (!new HashSet<>(had.tokens()).containsAll(has.tokens())) {
        ways.add(Kind.GROWN);
      }
      if (!new HashSet<>(has.tokens()).containsAll(had.tokens())) {
        ways.add(Kind.SHRUNK);
      }
    }
    return ways;
  }

  /** Nobody finds the difference between two long lists. */
  private static String change(SentType before, SentType now) {
    if (now.differsOnlyInTokensFrom(before)
        && before.type() instanceof FieldType.Listed had
        && now.type() instanceof FieldType.Listed has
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
