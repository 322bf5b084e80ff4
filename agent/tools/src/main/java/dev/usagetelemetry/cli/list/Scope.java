package dev.usagetelemetry.cli.list;

import java.util.List;
import java.util.stream.Stream;

/**
 * What follows the words of a list: {@code a.Command in com.example, org.example.Server}.
 *
 * @param subject the supertype, or annotations
 * @param within packages, with those below them, and classes; empty for all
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
            .anyMatch(
                name ->
                    (className + ".").startsWith(name + ".") || className.startsWith(name + "$"));
  }
}
