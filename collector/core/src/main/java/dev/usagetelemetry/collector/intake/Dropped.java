package dev.usagetelemetry.collector.intake;

/**
 * A value that was left out of a stored message.
 *
 * @param field as a schema names it. Only that of an unknown field is the sender's text
 */
record Dropped(Reason reason, String field) {
  /** What no schema of the product has. */
  enum Reason {
    UNKNOWN_FIELD,
    /** A key of a tally or a list. */
    UNKNOWN_TOKEN,
    /** A word, or a value of another type. */
    UNKNOWN_VALUE
  }
}
