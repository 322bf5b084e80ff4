package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The messages of past days: packed once, read often, and removed when their time is up. */
public final class Archive {

  private static final Logger LOG = LoggerFactory.getLogger(Archive.class);

  /** How long another process may take to close a day that is over, and to pack it. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

  private final DataFolder data;
  private final DamagedFiles damaged;

  /** Products with messages but without a schema, each told once. */
  private final Set<String> unknown = new HashSet<>();

  private volatile ParquetWriter writer;
  private final Expiry expiry;

  public Archive(DataFolder data, Products products) {
    this.data = data;
    this.damaged = new DamagedFiles(data.scratch());
    this.writer = new ParquetWriter(data, products);
    this.expiry = new Expiry(data, Clock.systemUTC());
  }

  /** Takes new schemas. */
  public void use(Products products) {
    writer = new ParquetWriter(data, products);
  }

  /** Packs the days before today, and removes those that are older than {@code keep}. */
  public synchronized void tidy(LocalDate today, Period keep) throws IOException {
    var lock = data.filesLock().share();
    try (lock) {
      // First, since a day that could never be packed has to go too.
      expiry.remove(today, keep);
      for (var day : data.openDays()) {
        if (day.isBefore(today)) {
          pack(day);
        }
      }
      data.removeOrphanedSummaries();
    }
  }

  private void pack(LocalDate day) throws IOException {
    try {
      var unknown = writer.pack(day);
      if (!unknown.isEmpty()) {
        LOG.warn("{} was not packed: no schema for {}", day, unknown);
      }
    } catch (SQLException failure) {
      LOG.warn("{} was not packed: {}", day, firstLine(failure));
    }
  }

  /** Makes a result from the files. */
  public interface Reading<T> {
    /**
     * Reads them.
     *
     * @param files Parquet files of each product, oldest first
     */
    T of(Map<String, List<Path>> files) throws SQLException;
  }

  /**
   * Reads the files, with a temporary copy of each day that is not packed yet. A damaged day is
   * left out, and {@link DataFolder#gaps} names it.
   *
   * @param today may be missing, if another process writes it
   * @param store null if this process has none
   */
  public synchronized <T> T read(LocalDate today, @Nullable MessageStore store, Reading<T> reading)
      throws IOException, SQLException, InterruptedException {
    NativeLibrary.load(data.scratch());
    var lock = data.filesLock().share();
    try (lock) {
      return readOnce(files(today, store), reading);
    }
  }

  /** Removes the temporary copies afterward. */
  private <T> T readOnce(Map<String, List<Path>> files, Reading<T> reading)
      throws IOException, SQLException {
    files.keySet().forEach(this::tellIfUnknown);
    try {
      return readIntact(files, reading);
    } finally {
      for (var file : files.values().stream().flatMap(List::stream).toList()) {
        if (file.startsWith(data.scratch())) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  private <T> T readIntact(Map<String, List<Path>> files, Reading<T> reading) throws SQLException {
    var intact = damaged.without(files);
    try {
      return reading.of(intact);
    } catch (SQLException | RuntimeException failure) {
      if (DamagedFiles.mayExplain(failure) && damaged.find(intact)) {
        return reading.of(damaged.without(files));
      }
      throw failure;
    }
  }

  private void tellIfUnknown(String product) {
    if (writer.find(product).isEmpty() && unknown.add(product)) {
      LOG.warn("{} is left out: name its schema with --schema {}.json", product, product);
    }
  }

  private Map<String, List<Path>> files(LocalDate today, @Nullable MessageStore store)
      throws IOException, InterruptedException {
    var copies = new TreeMap<String, List<Path>>();
    var skipped = new ArrayList<LocalDate>();
    for (var day : data.openDays()) {
      try (var connection = connect(day, today, store)) {
        if (connection != null) {
          copy(connection, day, copies);
        }
      } catch (SQLException failure) {
        skipped.add(day);
        LOG.warn("{} was skipped: {}", day, firstLine(failure));
      }
    }
    data.skipped(skipped);
    return withPacked(copies);
  }

  /** Opens a day for reading, through the store if that writes it. */
  @Nullable Connection connect(LocalDate day, LocalDate today, @Nullable MessageStore store)
      throws IOException, SQLException, InterruptedException {
    var shared = store == null ? null : store.connect(day);
    if (shared != null) {
      return shared;
    }
    return connect(day, day.isBefore(today) ? PATIENCE : Duration.ZERO);
  }

  /**
   * Waits while another process has the file of a day that is over. A page without it would look
   * complete.
   *
   * @return null if the day is packed meanwhile, or still being written and not over
   */
  private @Nullable Connection connect(LocalDate day, Duration patience)
      throws IOException, SQLException, InterruptedException {
    var until = Instant.now().plus(patience);
    while (Files.exists(data.openDay(day))) {
      try {
        return DayFile.read(data.openDay(day), data.scratch());
      } catch (SQLException failure) {
        if (!Files.exists(data.openDay(day)) || (DayFile.isInUse(failure) && patience.isZero())) {
          return null;
        } else if (!DayFile.isInUse(failure)) {
          throw failure;
        } else if (Instant.now().isAfter(until)) {
          throw new IOException(day + " is still being written by another process", failure);
        }
      }
      Thread.sleep(RETRY_PAUSE.toMillis());
    }
    return null;
  }

  private static String firstLine(SQLException failure) {
    return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
  }

  private void copy(Connection connection, LocalDate day, Map<String, List<Path>> to)
      throws SQLException, IOException {
    ParquetWriter.products(connection).forEach(this::tellIfUnknown);
    writer
        .copy(connection, day, data.scratch().resolve("open"))
        .forEach(
            (product, file) -> to.computeIfAbsent(product, none -> new ArrayList<>()).add(file));
  }

  private Map<String, List<Path>> withPacked(Map<String, List<Path>> copies) throws IOException {
    var files = new TreeMap<String, List<Path>>();
    for (var product : data.products()) {
      for (var day : data.packedDays(product)) {
        var packed = data.packedDay(product, day);
        var copy = data.scratch().resolve("open").resolve(product).resolve(day + ".parquet");
        if (!copies.getOrDefault(product, List.of()).contains(copy)) {
          files.computeIfAbsent(product, none -> new ArrayList<>()).add(packed);
        }
      }
    }
    copies.forEach(
        (product, days) -> files.computeIfAbsent(product, none -> new ArrayList<>()).addAll(days));
    return files;
  }
}
