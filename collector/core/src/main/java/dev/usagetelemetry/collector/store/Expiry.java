package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes days whose time is up. A collector that has just started may have been given the wrong
 * period, so it first says what it would remove, and waits, unless it is no more than a week.
 */
final class Expiry {

  private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);
  private static final int MOST_AT_ONCE = 7;
  private static final Duration DELAY = Duration.ofHours(1);

  private final DataFolder data;
  private final Clock clock;
  private final Instant removesManyFrom;
  private boolean hasWarned;

  /** Begins to wait now. */
  Expiry(DataFolder data, Clock clock) {
    this.data = data;
    this.clock = clock;
    this.removesManyFrom = clock.instant().plus(DELAY);
  }

  /** Removes the days that are older than {@code keep}, even those that could not be packed. */
  void remove(LocalDate today, Period keep) throws IOException {
    var oldest = today.minus(keep);
    var expired = new TreeSet<>(data.openDays());
    expired.addAll(data.damagedDays());
    for (var product : data.products()) {
      expired.addAll(data.packedDays(product));
    }
    expired.removeIf(day -> !day.isBefore(oldest));
    if (expired.size() > MOST_AT_ONCE && clock.instant().isBefore(removesManyFrom)) {
      if (!hasWarned) {
        LOG.warn(
            "{} days from {} to {} are older than --keep {}, and will be removed after {}",
            expired.size(),
            expired.first(),
            expired.last(),
            keep,
            removesManyFrom.truncatedTo(ChronoUnit.SECONDS));
        hasWarned = true;
      }
      return;
    }
    for (var day : expired) {
      data.removeDay(day);
    }
  }
}
