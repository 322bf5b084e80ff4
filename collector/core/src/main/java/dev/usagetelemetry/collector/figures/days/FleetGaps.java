package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.suppression.Completeness;
import java.time.LocalDate;
import java.util.List;

/**
 * The days on which messages of any product are missing.
 *
 * @param unreadable those whose messages are stored but cannot be read
 * @param thin those on which far fewer messages than usual arrived, or none
 */
public record FleetGaps(List<LocalDate> unreadable, List<LocalDate> thin) {

  /** Returns whether the day {@code first} or any later day cannot be read. */
  public boolean anyUnreadableSince(LocalDate first) {
    return !unreadable.stream().allMatch(first::isAfter);
  }

  /** Returns {@code INCOMPLETE} if the day {@code first} or a later day is unreadable or thin. */
  public Completeness completenessSince(LocalDate first) {
    return Completeness.COMPLETE.unless(
        anyUnreadableSince(first) || !thin.stream().allMatch(first::isAfter));
  }
}
