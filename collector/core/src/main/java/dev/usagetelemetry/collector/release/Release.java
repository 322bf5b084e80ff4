package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A version that a vendor has released, or a line of them.
 *
 * @param date its first day
 * @param supportEnds the first day without support
 * @param undated what holds if there is no such day
 * @param latest the newest release of a line, if its entry names it
 * @param endedBy a day without support, if the first such day is not known
 */
public record Release(
    String version,
    @Nullable LocalDate date,
    @Nullable LocalDate supportEnds,
    Support undated,
    @Nullable String latest,
    @Nullable LocalDate endedBy) {

  public Release(
      String version, @Nullable LocalDate date, @Nullable LocalDate supportEnds, Support undated) {
    this(version, date, supportEnds, undated, null, null);
  }

  public Release(String version, @Nullable LocalDate date, @Nullable LocalDate supportEnds) {
    this(version, date, supportEnds, Support.UNKNOWN);
  }

  /** One of which nothing is known. */
  public static Release unlisted(String version) {
    return new Release(version, null, null);
  }

  public Support supportOn(LocalDate day) {
    if (supportEnds == null) {
      return endedBy == null || endedBy.isAfter(day) ? undated : Support.ENDED;
    }
    return supportEnds.isAfter(day) ? Support.SUPPORTED : Support.ENDED;
  }

  boolean statesSupport() {
    return supportEnds != null || undated != Support.UNKNOWN;
  }

  Release withLatest(@Nullable String newest) {
    return new Release(version, date, supportEnds, undated, newest, endedBy);
  }

  Release named(String name) {
    return new Release(name, date, supportEnds, undated, latest, endedBy);
  }

  /** A version from before this line: its support ends no later. */
  Release older() {
    return new Release(
        version,
        null,
        null,
        undated == Support.ENDED ? undated : Support.UNKNOWN,
        null,
        supportEnds);
  }

  /** The same with the support of its line, unless it states its own. */
  Release in(Release line) {
    return supportEnds != null ? this : new Release(version, date, line.supportEnds, line.undated);
  }
}
