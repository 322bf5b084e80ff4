package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tidies the archive while a collector runs: at its start, every ten minutes, and as soon as a day
 * is over, so that a page that is made in the night has it.
 */
public final class ArchiveMaintenance {

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveMaintenance.class);
  private static final Duration BETWEEN = Duration.ofMinutes(10);

  private ArchiveMaintenance() {}

  /** Begins, on a thread that ends with the process. */
  public static void start(Archive archive, DayWriter store, Period keep) {
    var thread = new Thread(() -> tidy(archive, store, keep), "tidying");
    thread.setDaemon(true);
    thread.start();
  }

  /** A second after midnight, the last messages of a day are on disk. */
  static Duration pause(Instant now) {
    var midnight = now.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS);
    var untilItIsClosed = Duration.between(now, midnight.plusSeconds(1));
    return untilItIsClosed.compareTo(BETWEEN) < 0 ? untilItIsClosed : BETWEEN;
  }

  private static void tidy(Archive archive, DayWriter store, Period keep) {
    try {
      while (true) {
        try {
          archive.tidy(LocalDate.now(ZoneOffset.UTC), keep, store);
        } catch (IOException | RuntimeException failure) {
          LOG.warn("Cannot pack or remove past days: {}", failure.toString());
        }
        Thread.sleep(pause(Instant.now()).toMillis());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
