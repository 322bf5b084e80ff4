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
 * How new the advisories or the ends of support of a source are.
 *
 * @param isDownload false for a file that the user keeps. Such a file changes only when there is
 *     news, so its age is no sign of a fault
 */
public record AsOf(Path source, LocalDate day, boolean isDownload) {

  /** Both public databases change on most days, and a daily job may fail over a long weekend. */
  public static final int MOST_DAYS = 7;

  /** The day on which a file was last written. */
  public static LocalDate written(Path file) throws IOException {
    return LocalDate.ofInstant(Files.getLastModifiedTime(file).toInstant(), ZoneOffset.UTC);
  }

  /** Several sources are as old as the oldest download among them, or else as the oldest file. */
  public static Optional<AsOf> oldest(Collection<AsOf> all) {
    return all.stream()
        .min(Comparator.comparing((AsOf each) -> !each.isDownload).thenComparing(AsOf::day));
  }

  /** Whether it should have been downloaded again by now. */
  public boolean isStale(LocalDate today) {
    return isDownload && day.plusDays(MOST_DAYS).isBefore(today);
  }
}
