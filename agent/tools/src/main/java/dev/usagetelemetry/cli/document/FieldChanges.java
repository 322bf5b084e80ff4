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

/**
 * Compares the fields that two releases of a product may send, and lists those that were added,
 * changed or removed.
 */
record FieldChanges(FieldSet old, FieldSet now) {

  private static final int TOKENS_AT_A_GLANCE = 12;

  /** The kinds of change that {@code --fail-on} can name. */
  enum Kind {
    ADDED,
    /** The field's type, its precision or its list of allowed words has changed. */
    CHANGED,
    /** The field's list of allowed words has new entries. */
    GROWN,
    /** The field's list of allowed words has lost entries. */
    SHRUNK,
    /** The field has another type, or another precision. */
    RETYPED,
    REMOVED;

    String of(String key) {
      return key + (this == GROWN || this == SHRUNK ? " has " : " was ") + this;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The change of one field.
   *
   * @param ways for {@link Kind#CHANGED}, whether its list of possible words has grown or shrunk,
   *     or its type has changed
   * @param detail the text that follows the field's key in a document
   */
  record Change(Kind kind, List<Kind> ways, String key, String detail) {

    Stream<Kind> kinds() {
      return Stream.concat(Stream.of(kind), ways.stream());
    }
  }

  List<Change> all() {
    var all = new ArrayList<Change>();
    for (var field : now.fields().entrySet()) {
      var key = field.getKey();
      var type = field.getValue();
      var before = old.fields().get(key);
      if (before == null) {
        all.add(new Change(Kind.ADDED, List.of(), key, " (" + TypeDescriptions.of(type) + ")"));
      } else if (!before.equals(type)) {
        var detail = " (" + change(before, type) + ")";
        all.add(new Change(Kind.CHANGED, ways(before, type), key, detail));
      }
    }
    for (var key : old.fields().keySet()) {
      if (!now.fields().containsKey(key)) {
        all.add(new Change(Kind.REMOVED, List.of(), key, ""));
      }
    }
    return all;
  }

  /**
   * Returns "key: old type" for each field that was removed or changed, unless it has only gained
   * possible words.
   */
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

  /**
   * Describes how a field's type has changed. If only a long list of allowed words differs, it
   * names just the new and the removed words, because a reader could not compare both lists.
   */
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
