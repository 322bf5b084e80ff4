package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a message is coarse, which means that its numbers may have been rounded down for
 * privacy. A message counts as coarse unless it has a Java version, an uptime that is not whole
 * hours, or a fraction of a second in {@code countedFor}. Code that removes the Java version must
 * call {@link #keep} to preserve the result.
 */
public final class Precision {

  /**
   * The JSON key and the Parquet column that record whether a message's numbers may be rounded
   * down.
   */
  public static final String COARSE = "_coarse";

  private static final String JAVA = "environment.javaVersion";

  /**
   * A regular expression, valid in Java and in DuckDB, that finds a sign of unrounded numbers in a
   * message's JSON.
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

  /**
   * Returns whether a message has a Java version. Call this before removing fields, and pass the
   * result to {@link #keep}.
   */
  public static boolean hasJava(ObjectNode message) {
    return message.path("environment").has("javaVersion");
  }

  /**
   * Marks a message as having unrounded numbers if its Java version, which has since been removed,
   * was the only evidence of that.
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

  /**
   * Returns an SQL condition that is true if the numbers of the JSON message in a text column may
   * be rounded down.
   */
  static String ofBody(String column) {
    return "NOT regexp_matches(%s, %s)".formatted(column, DuckDb.quoteLiteral(EXACT));
  }

  /**
   * Returns an SQL condition, never NULL, that is true if a Parquet row's numbers may be rounded
   * down. Days of format 1 do not store that, so it is assumed for their rows unless they have a
   * Java version or an uptime that is not whole hours.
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
