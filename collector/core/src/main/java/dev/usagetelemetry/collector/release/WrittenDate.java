package dev.usagetelemetry.collector.release;

import java.time.LocalDate;

/** A date in a list of versions, in any of the ways that people and spreadsheets write one. */
sealed interface WrittenDate {

  /** It can be read in one way only. */
  record Clear(LocalDate day) implements WrittenDate {}

  /** Day and month could be each other's, or the day or the century is missing. */
  record Ambiguous() implements WrittenDate {}

  /** An empty cell, which keeps the place of a date. */
  record Missing() implements WrittenDate {}
}
