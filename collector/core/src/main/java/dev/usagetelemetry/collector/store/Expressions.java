package dev.usagetelemetry.collector.store;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A part of a long list of SQL expressions. A tally has up to 1,000 tokens, and the groups of a
 * query about all of them would not fit into memory.
 *
 * @param first the place of the first expression in the whole list, from 0
 */
public record Expressions(int first, List<String> values) {

  private static final int AT_A_TIME = 100;

  /** The parts that one query each can read; none for an empty list. */
  public static List<Expressions> split(List<String> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + AT_A_TIME)
        .mapToObj(
            from ->
                new Expressions(from, all.subList(from, Math.min(all.size(), from + AT_A_TIME))))
        .toList();
  }

  /** A list of the expressions, each in place of the {@code %s} of a pattern, as SQL. */
  public String list(String pattern) {
    return values.stream().map(pattern::formatted).toList().toString();
  }

  /** A list of their places in the whole list, as SQL. */
  public String places() {
    return "range(%s, %s)".formatted(first, first + values.size());
  }
}
