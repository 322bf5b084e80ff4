package dev.usagetelemetry.collector.release;

import java.time.LocalDate;

/** The result of parsing a date that a user or a spreadsheet wrote in a version list. */
sealed interface WrittenDate {

  record Clear(LocalDate day) implements WrittenDate {}

  /**
   * A date that cannot be read with certainty, for example because its day and month could be
   * swapped.
   */
  record Ambiguous() implements WrittenDate {}

  /** An empty cell where a date could be, which keeps later dates in their positions. */
  record Missing() implements WrittenDate {}
}
