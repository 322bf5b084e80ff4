package dev.usagetelemetry.collector.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * The date up to which a source of advisories or support dates is current.
 *
 * @param isDownload false for a file that the user maintains, which never goes stale because it
 *     changes only when there is news
 */
public record AsOf(Path source, LocalDate day, boolean isDownload) {

  /**
   * A download is stale if it is more than this many days old. OSV and endoflife.date change on
   * most days, but a daily download may fail over a long weekend.
   */
  public static final int MAX_AGE_DAYS = 7;

  /** Returns the day, in UTC, on which a file was last modified. */
  public static LocalDate written(Path file) throws IOException {
    return LocalDate.ofInstant(Files.getLastModifiedTime(file).toInstant(), ZoneOffset.UTC);
  }

  /** Returns the oldest download, or the oldest source if none is a download. */
  public static Optional<AsOf> oldest(Collection<AsOf> all) {
    return all.stream()
        .min(Comparator.comparing((AsOf each) -> !each.isDownload).thenComparing(AsOf::day));
  }

  public boolean isStale(LocalDate today) {
    return isDownload && day.plusDays(MAX_AGE_DAYS).isBefore(today);
  }
}
