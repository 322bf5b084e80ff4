package dev.usagetelemetry.collector.duckdb;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A chunk of a long list of SQL expressions. One query that groups by 1,000 counters would not fit
 * into memory.
 *
 * @param first the zero-based index of the chunk's first expression in the whole list
 */
public record ExpressionChunk(int first, List<String> values) {

  private static final int CHUNK_SIZE = 100;

  public static List<ExpressionChunk> split(List<String> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + CHUNK_SIZE)
        .mapToObj(from ->
            new ExpressionChunk(from, all.subList(from, Math.min(all.size(), from + CHUNK_SIZE))))
        .toList();
  }

  /** Returns an SQL list with each expression substituted for the {@code %s} in {@code pattern}. */
  public String list(String pattern) {
    return values.stream().map(pattern::formatted).toList().toString();
  }

  /** Returns an SQL list of the indexes that this chunk's expressions have in the whole list. */
  public String places() {
    return "range(%s, %s)".formatted(first, first + values.size());
  }
}
