package dev.usagetelemetry.collector.identity;

/**
 * Builds SQL for the highest true value behind a count that an agent has rounded down for privacy.
 */
public final class Rounding {

  private static final String STEP_END =
      """
      CASE rtrim(%1$s::VARCHAR, '0') WHEN '1' THEN 2.0::DOUBLE * %1$s - 1
        WHEN '2' THEN 2.5::DOUBLE * %1$s - 1 WHEN '5' THEN 2.0::DOUBLE * %1$s - 1 ELSE %1$s END
      """;

  private Rounding() {}

  /**
   * Returns an SQL expression for the highest true value behind a count, which may have been
   * rounded down if the SQL condition {@code isCoarse} is true and is otherwise exact.
   */
  public static String highest(String count, String isCoarse) {
    return "(CASE WHEN %s THEN %s ELSE %s END)".formatted(isCoarse, stepEnd(count), count);
  }

  /**
   * Returns an SQL expression for the highest number that is rounded down to this count. The steps
   * are 1, 2, 5, 10, 20 and so on, so 20 gives 49. A count that is no step stays as it is.
   */
  static String stepEnd(String count) {
    return STEP_END.formatted(count);
  }
}
