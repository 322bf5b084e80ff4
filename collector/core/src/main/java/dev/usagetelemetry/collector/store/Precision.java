package dev.usagetelemetry.collector.store;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whether a message is coarse, so that its numbers may be rounded down. A coarse message has whole
 * hours of uptime, no fraction of a second, and no version of Java. That is decided for the message
 * as it arrived: whoever removes the version of Java first writes the answer down.
 */
public final class Precision {

  /** The key in a stored message, and the column of a packed day. */
  public static final String COARSE = "_coarse";

  private static final String JAVA = "environment.javaVersion";

  /** What only the text of an exact message has. Java and DuckDB read this pattern alike. */
  private static final String EXACT =
      String.join(
          "|",
          "\"" + COARSE + "\":false",
          "\"environment\":\\{[^}]*\"javaVersion\":",
          "\"uptime\":\"[0-9.]+:[0:]*[1-9.]",
          "\"countedFor\":\"[0-9.]+:[0-9:]+\\.");

  private static final Pattern IS_EXACT = Pattern.compile(EXACT);

  private Precision() {}

  /** Whether a message has a version of Java. Ask before anything is removed from the message. */
  public static boolean hasJava(ObjectNode message) {
    return message.path("environment").has("javaVersion");
  }

  /**
   * Marks a message as exact, if only a version of Java that was removed has shown that.
   *
   * @param hadJava what {@link #hasJava} said before the removal
   * @return whether the message has changed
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

  /** Whether the message in a column of text is coarse, as SQL. */
  static String ofBody(String column) {
    return "NOT regexp_matches(%s, %s)".formatted(column, DuckDb.quoteLiteral(EXACT));
  }

  /**
   * Whether a row of a packed day is coarse, as SQL; never NULL. Releases up to 1.1.0 packed no
   * such column, so their rows are judged by the fields that they have.
   *
   * @param columns the names of the rows' columns
   */
  public static String ofRow(Set<String> columns) {
    UnaryOperator<String> column =
        name -> columns.contains(name) ? DuckDb.quoteIdentifier(name) : "NULL";
    return "coalesce(%s, %s IS NULL AND coalesce(TRY_CAST(%s AS BIGINT) %% 3600, 0) = 0)"
        .formatted(column.apply(COARSE), column.apply(JAVA), column.apply("uptime"));
  }
}
