package dev.usagetelemetry.notice;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * How long a version gets fixes.
 *
 * @param ends the first day without support; null if no day is known
 * @param hasEndedUndated whether it has ended on a day that is not known
 */
public record Support(@Nullable LocalDate ends, boolean hasEndedUndated) {

  /** Whether there is none on a day. */
  public boolean hasEnded(LocalDate day) {
    return ends == null ? hasEndedUndated : !ends.isAfter(day);
  }
}
