package dev.usagetelemetry.collector.store;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a message is coarse, which means that its numbers may have been rounded down. A
 * coarse message has an uptime of whole hours, no fraction of a second, and no Java version. The
 * decision applies to the message as it arrived, so code that removes the Java version must record
 * it with {@link #keep}.
 */
public final class Precision {

  /** The JSON key and the Parquet column that record whether a message had rounded values. */
  public static final String COARSE = "_coarse";

  private static final String JAVA = "environment.javaVersion";

  /**
   * A regular expression, the same in Java and in DuckDB, that finds a sign in a message's JSON
   * that its numbers are not rounded.
   */
  private static final String EXACT =
      String.join(
          "|",
          "\"" + COARSE + "\":false",
          "\"environment\":\\{[^}]*\"javaVersion\":",
          "\"uptime\":\"[0-9.]+:[0:]*[1-9.]",
          "\"countedFor\":\"[0-9.]+:[0-9:]+\\.");

  private static final Pattern IS_EXACT = Pattern.compile(EXACT);

  private Precision() {}

  /** Returns whether a message has a Java version. Call this before removing any field from it. */
  public static boolean hasJava(ObjectNode message) {
    return message.path("environment").has("javaVersion");
  }

  /**
   * Marks a message as exact (unrounded) if its Java version, which has since been removed, was the
   * only evidence of that.
   *
   * @param hadJava the result of {@link #hasJava} before fields were removed
   * @return whether the message was changed
   */
  public static boolean keep(ObjectNode message, boolean hadJava) {
    var needsMark = hadJava && !hasJava(message) && isCoarse(message);
    if (needsMark) {
      message.put(COARSE, false);
    }
    return needsMark;
  }

  static boolean isCoarse(ObjectNode message) {
    return !IS_EXACT.matcher(message.toString()).find();
  }

  /** Returns an SQL condition for whether the JSON message in a text column is coarse (rounded). */
  static String ofBody(String column) {
    return "NOT regexp_matches(%s, %s)".formatted(column, DuckDb.quoteLiteral(EXACT));
  }

  /**
   * Returns an SQL condition, never NULL, for whether a Parquet row is coarse (rounded). Releases
   * up to 1.1.0 stored no such column, so their rows count as coarse if they have no Java version
   * and an uptime of whole hours.
   *
   * @param columns the names of the columns that the rows have
   */
  public static String ofRow(Set<String> columns) {
    UnaryOperator<String> column =
        name -> columns.contains(name) ? DuckDb.quoteIdentifier(name) : "NULL";
    return "coalesce(%s, %s IS NULL AND coalesce(TRY_CAST(%s AS BIGINT) %% 3600, 0) = 0)"
        .formatted(column.apply(COARSE), column.apply(JAVA), column.apply("uptime"));
  }
}
