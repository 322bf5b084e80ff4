package dev.usagetelemetry.cli.list;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a phrase such as {@code subtypes of a.Command in com.example} searches for, and where.
 *
 * @param subject the supertype or the annotations
 * @param within the packages (with their subpackages) and classes after {@code in}, or empty to
 *     search everywhere
 */
record Scope(String subject, List<String> within) {

  static Scope of(String text) {
    var parts = text.strip().split("\\s+in\\s+", 2);
    return new Scope(
        parts[0],
        parts.length == 1
            ? List.of()
            : Stream.of(parts[1].split(",", -1))
                .map(name -> name.strip().replaceFirst("\\.\\*+$", ""))
                .toList());
  }

  boolean has(String className) {
    return within.isEmpty()
        || within.stream()
            .anyMatch(name ->
                (className + ".").startsWith(name + ".") || className.startsWith(name + "$"));
  }
}
