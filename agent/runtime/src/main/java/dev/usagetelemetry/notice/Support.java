package dev.usagetelemetry.notice;

import java.time.LocalDate;

/** How long a version gets fixes. */
public sealed interface Support {

  /** How many days before the end of support the log announces it. */
  int WARNING_DAYS = 90;

  /**
   * Support that ends, or has ended, on a known day.
   *
   * @param day the first day without support
   */
  record Ends(LocalDate day) implements Support {}

  /** The state of support if no end date is known. */
  enum Undated implements Support {
    GOES_ON,
    ENDED,
    NOT_CHECKED
  }

  default boolean hasEnded(LocalDate today) {
    return this instanceof Ends ends ? !ends.day().isAfter(today) : this == Undated.ENDED;
  }

  /**
   * Returns whether support has ended or ends within {@link #WARNING_DAYS} days, so that the log
   * warns of it.
   */
  default boolean endsSoon(LocalDate today) {
    return hasEnded(today.plusDays(WARNING_DAYS));
  }

  /**
   * Returns whether support is known to go on, with no end date within {@link #WARNING_DAYS} days.
   */
  default boolean lasts(LocalDate today) {
    return this != Undated.NOT_CHECKED && !endsSoon(today);
  }
}
