package dev.usagetelemetry.notice;

import java.time.LocalDate;

/** How long a version gets fixes. */
public sealed interface Support {

  /** For how many days the end of support is announced. */
  int SOON = 90;

  /**
   * Support that ends, or has ended, on a known day.
   *
   * @param day the first day without support
   */
  record Ends(LocalDate day) implements Support {}

  /** What is known without a date. */
  enum Undated implements Support {
    GOES_ON,
    ENDED,
    NOT_CHECKED
  }

  /** Whether there is known to be none on a day. */
  default boolean hasEnded(LocalDate today) {
    return this instanceof Ends ends ? !ends.day().isAfter(today) : this == Undated.ENDED;
  }

  /** Whether it has ended, or ends so soon that the log says it. */
  default boolean endsSoon(LocalDate today) {
    return hasEnded(today.plusDays(SOON));
  }

  /** Whether it is known to go on for longer than that. */
  default boolean lasts(LocalDate today) {
    return this != Undated.NOT_CHECKED && !endsSoon(today);
  }
}
