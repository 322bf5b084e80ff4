package dev.usagetelemetry.collector.store;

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
 * Removes days whose time is up. If much becomes due at once, the period or the clock may be wrong.
 * So it first says what it would remove, and waits for an hour by a clock that cannot jump.
 */
public final class Expiry {

  private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

  /** So many days may go within an hour, and may be overdue by so many days, without a warning. */
  private static final int FEW = 7;

  private static final long HOUR = Duration.ofHours(1).toNanos();

  private final DataFolder data;
  private final LongSupplier nanoTime;
  private Set<LocalDate> announced = Set.of();
  private long announcedAt;
  private int removedThisHour;
  private long hourBegan;

  /**
   * Has announced nothing yet.
   *
   * @param nanoTime such as {@link System#nanoTime}
   */
  Expiry(DataFolder data, LongSupplier nanoTime) {
    this.data = data;
    this.nanoTime = nanoTime;
    this.hourBegan = nanoTime.getAsLong();
  }

  /** Removes the days that are older than {@code keep}, even those that could not be packed. */
  void remove(LocalDate today, Period keep) throws IOException {
    makeRoom(data, today, keep);
    var now = nanoTime.getAsLong();
    var oldest = today.minus(keep);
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
        || (removedThisHour + due.size() <= FEW && !due.first().isBefore(oldest.minusDays(FEW)))) {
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

  /** Makes room on a full disk before a collector starts, since even a start has to write. */
  public static void makeRoom(Path folder, LocalDate today, Period keep) throws IOException {
    makeRoom(DataFolder.toRead(folder), today, keep);
  }

  /**
   * A full disk cannot wait for an hour, so the few oldest days go at once. Their age is counted
   * from the last packed day, so that a wrong clock makes no day due.
   */
  private static void makeRoom(DataFolder data, LocalDate today, Period keep) throws IOException {
    if (!Disk.isFull(data.root())) {
      return;
    }
    var lastPacked = data.packedDays().lower(today);
    if (lastPacked != null) {
      var days =
          data.days().headSet(lastPacked.plusDays(1).minus(keep)).stream().limit(FEW).toList();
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
