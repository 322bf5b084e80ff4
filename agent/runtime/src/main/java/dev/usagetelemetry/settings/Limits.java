package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The settings that limit what a message says, and that can become stricter while the server runs.
 *
 * @param until the first day on which nothing is sent; null if there is none
 */
public record Limits(
    Precision precision,
    Ids ids,
    @Nullable LocalDate until,
    boolean hasReceipt,
    boolean asksForNotices) {

  /** Returns the stricter value of each limit. */
  Limits stricterOf(Limits other) {
    return new Limits(
        precision.compareTo(other.precision) < 0 ? other.precision : precision,
        ids.limitedTo(other.ids),
        until == null || (other.until != null && other.until.isBefore(until)) ? other.until : until,
        hasReceipt && other.hasReceipt,
        asksForNotices && other.asksForNotices);
  }
}
