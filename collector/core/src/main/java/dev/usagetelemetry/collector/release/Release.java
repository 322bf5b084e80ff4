package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A released version, or a release line such as 8.5.x, with its support dates.
 *
 * @param date the release date
 * @param supportEnds the first day without support
 * @param undated the support status if {@code supportEnds} is null
 * @param latest the newest release of a line, if the list names it
 * @param endedBy a day by which support has certainly ended, if the exact day is unknown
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

  public static Release unlisted(String version) {
    return new Release(version, null, null);
  }

  public Support supportOn(LocalDate day) {
    if (supportEnds == null) {
      return endedBy == null || endedBy.isAfter(day) ? undated : Support.ENDED;
    }
    return supportEnds.isAfter(day) ? Support.SUPPORTED : Support.ENDED;
  }

  public boolean statesSupport() {
    return supportEnds != null || undated != Support.UNKNOWN;
  }

  Release withLatest(@Nullable String newest) {
    return new Release(version, date, supportEnds, undated, newest, endedBy);
  }

  Release named(String name) {
    return new Release(name, date, supportEnds, undated, latest, endedBy);
  }

  /**
   * Returns the support data for a version that is older than this release line: its end of support
   * is unknown, but is no later than this line's.
   */
  Release older() {
    return new Release(
        version,
        null,
        null,
        undated == Support.ENDED ? undated : Support.UNKNOWN,
        null,
        supportEnds);
  }

  /**
   * Returns this release with the support of its release line, unless it has its own end of
   * support.
   */
  Release in(Release line) {
    return supportEnds != null ? this : new Release(version, date, line.supportEnds, line.undated);
  }
}
