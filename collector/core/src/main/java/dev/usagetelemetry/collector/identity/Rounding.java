package dev.usagetelemetry.collector.identity;

/** What a coarse message has rounded away, as SQL. */
public final class Rounding {

  private static final String STEP_END =
      """
      CASE rtrim(%1$s::VARCHAR, '0') WHEN '1' THEN 2.0::DOUBLE * %1$s - 1
        WHEN '2' THEN 2.5::DOUBLE * %1$s - 1 WHEN '5' THEN 2.0::DOUBLE * %1$s - 1 ELSE %1$s END
      """;

  private Rounding() {}

  /** The highest count that a message may have meant, if a condition says that it is coarse. */
  public static String highest(String count, String isCoarse) {
    return "(CASE WHEN %s THEN %s ELSE %s END)".formatted(isCoarse, stepEnd(count), count);
  }

  /** The highest number that is rounded down to this one: 1, 2, 5, 10, 20 and so on. */
  static String stepEnd(String count) {
    return STEP_END.formatted(count);
  }
}
