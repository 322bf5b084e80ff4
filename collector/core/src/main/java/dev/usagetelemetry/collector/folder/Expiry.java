package dev.usagetelemetry.collector.folder;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Period;
import java.util.Collection;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes days whose beginning is older than the retention period. If many expire at once, the
 * period or the system clock may be wrong, so it warns first and waits for an hour on a monotonic
 * clock.
 */
public final class Expiry {

  private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

  /**
   * Expired days are removed without a warning and a delay only up to this many in an hour, and
   * only if none is overdue by more than this many days.
   */
  private static final int MAX_DAYS_WITHOUT_DELAY = 7;

  private static final long HOUR = Duration.ofHours(1).toNanos();

  private final DataFolder data;
  private final LongSupplier nanoTime;
  private Set<LocalDate> announced = Set.of();
  private long announcedAt;
  private int removedThisHour;
  private long hourBegan;

  public Expiry(DataFolder data, LongSupplier nanoTime) {
    this.data = data;
    this.nanoTime = nanoTime;
    this.hourBegan = nanoTime.getAsLong();
  }

  /**
   * Removes the days up to and including {@code today} minus {@code keep}. If they are many or long
   * overdue, it warns first, and leaves them to a call at least an hour later.
   */
  public void remove(LocalDate today, Period keep) throws IOException {
    makeRoom(data, today, keep);
    var now = nanoTime.getAsLong();
    var oldest = today.minus(keep).plusDays(1);
    var due = data.days().headSet(oldest, false);
    if (now - announcedAt >= HOUR) {
      remove(data, due.stream().filter(announced::contains).toList());
      due.removeAll(announced);
      announced = Set.of();
    }
    if (now - hourBegan >= HOUR) {
      hourBegan = now;
      removedThisHour = 0;
    }
    if (due.isEmpty()
        || (removedThisHour + due.size() <= MAX_DAYS_WITHOUT_DELAY
            && !due.first().isBefore(oldest.minusDays(MAX_DAYS_WITHOUT_DELAY)))) {
      announced = Set.of();
      removedThisHour += due.size();
      remove(data, due);
    } else if (announced.isEmpty()) {
      announced = Set.copyOf(due);
      announcedAt = now;
      LOG.warn(
          "{} days from {} to {} are older than --keep {}, and will be removed in an hour. If that is wrong, correct --keep or this machine's clock, by which today is {}",
          due.size(),
          due.first(),
          due.last(),
          keep,
          today);
    }
  }

  /**
   * Removes a few of the oldest expired days if the disk is full. A collector calls this first,
   * because even starting writes files.
   */
  public static void makeRoom(Path folder, LocalDate today, Period keep) throws IOException {
    makeRoom(DataFolder.toRead(folder), today, keep);
  }

  /**
   * Removes a few of the oldest expired days at once if the disk is full. Their age is counted from
   * the newest past day that has a Parquet file, so that a wrong system clock makes no day expire.
   */
  private static void makeRoom(DataFolder data, LocalDate today, Period keep) throws IOException {
    if (!Disk.isFull(data.root())) {
      return;
    }
    var lastPacked = data.packedDays().lower(today);
    if (lastPacked != null) {
      var days =
          data.days().headSet(lastPacked.plusDays(1).minus(keep), true).stream()
              .limit(MAX_DAYS_WITHOUT_DELAY)
              .toList();
      if (!days.isEmpty()) {
        LOG.warn(
            "The disk is full, so these days past --keep {} are removed at once: {}", keep, days);
        remove(data, days);
      }
    }
  }

  private static void remove(DataFolder data, Collection<LocalDate> days) throws IOException {
    for (var day : days) {
      data.removeDay(day);
    }
  }
}
