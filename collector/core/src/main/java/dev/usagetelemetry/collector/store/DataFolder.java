package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files in the folder of {@code --data}: {@code 2026-11-27.duckdb} is the current day or one
 * that is not packed yet, {@code kafka/2026-11-26.parquet} is a past day.
 */
public final class DataFolder {

  /** What follows the name of a file that was damaged and set aside. */
  static final String DAMAGED = ".damaged";

  private static final Pattern OPEN_DAY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb");
  private static final Pattern DAMAGED_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb(\\.wal)?" + Pattern.quote(DAMAGED) + ".*");
  private static final Pattern LOST_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb" + Pattern.quote(DAMAGED) + ".*");
  private static final Pattern PACKED_DAY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.parquet");

  private static final String SUMMARIES = ".summaries";
  private static final Pattern SUMMARY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.json");

  /** A volume may have other folders, such as lost+found, which only root may read. */
  private static final Pattern PRODUCT = Pattern.compile("[a-z0-9][a-z0-9-]*");

  private final Path root;
  private final Scratch temporary;
  private volatile List<LocalDate> skipped = List.of();

  private DataFolder(Path root, Scratch temporary) {
    this.root = root;
    this.temporary = temporary;
  }

  /** Opens this folder, or creates it. */
  public static DataFolder in(Path folder) throws IOException {
    var root = Files.createDirectories(folder).toAbsolutePath();
    return new DataFolder(root, Scratch.among(root.resolve(".scratch")));
  }

  /** Opens a folder that this process only reads. It may lack the right to write there. */
  public static DataFolder toRead(Path folder) throws IOException {
    try {
      return in(folder);
    } catch (FileSystemException readOnly) {
      return new DataFolder(folder.toAbsolutePath(), Scratch.inTemporaryFolder());
    }
  }

  /** For files that DuckDB writes when memory is short, and for incomplete files. */
  public Path scratch() {
    return temporary.folder();
  }

  Path openDay(LocalDate day) {
    return root.resolve(day + ".duckdb");
  }

  Path packedDay(String product, LocalDate day) {
    return root.resolve(product).resolve(day + ".parquet");
  }

  Path schemas(String product) {
    return root.resolve(product).resolve("schemas");
  }

  /** Notes the days that are not packed, and that the current reading could not open. */
  void skipped(List<LocalDate> days) {
    skipped = List.copyOf(days);
  }

  /**
   * The days of which messages are stored, but cannot be read, in order.
   *
   * @param read the files of the product that {@link Archive#read} gives
   */
  public List<LocalDate> gaps(String product, List<Path> read) throws IOException {
    var gaps = new TreeSet<>(packedDays(product));
    if (!gaps.isEmpty() || !read.isEmpty()) {
      gaps.addAll(skipped);
      read.forEach(file -> day(file, PACKED_DAY).ifPresent(gaps::remove));
      gaps.addAll(days(root, LOST_DAY));
    }
    return List.copyOf(gaps);
  }

  /** What was computed from a packed day. It can be computed again. */
  Path summary(String product, LocalDate day) {
    return root.resolve(SUMMARIES).resolve(product).resolve(day + ".json");
  }

  /** Removes the summaries of days that have expired, or that somebody has removed. */
  void removeOrphanedSummaries() throws IOException {
    for (var folder : list(root.resolve(SUMMARIES))) {
      var product = String.valueOf(folder.getFileName());
      for (var day : days(folder, SUMMARY)) {
        if (!Files.exists(packedDay(product, day))) {
          Files.deleteIfExists(summary(product, day));
        }
      }
    }
  }

  /** Removes the file of a day that is packed. */
  void removeOpenDay(LocalDate day) throws IOException {
    // The log first: DuckDB would read a leftover log into an empty file.
    Files.deleteIfExists(Path.of(openDay(day) + ".wal"));
    Files.deleteIfExists(openDay(day));
  }

  /** Removes all that is left of a day whose time is up. */
  void removeDay(LocalDate day) throws IOException {
    removeOpenDay(day);
    for (var file : list(root)) {
      if (day(file, DAMAGED_DAY).filter(day::equals).isPresent()) {
        Files.deleteIfExists(file);
      }
    }
    for (var product : products()) {

      Files.deleteIfExists(packedDay(product, day));
    }
  }

  /** Days that have not been packed, in order. */
  List<LocalDate> openDays() throws IOException {
    return days(root, OPEN_DAY);
  }

  /** Days of which a damaged file was set aside. */
  List<LocalDate> damagedDays() throws IOException {
    return days(root, DAMAGED_DAY);
  }

  /** Days of a product that are packed, in order. */
  List<LocalDate> packedDays(String product) throws IOException {
    return days(root.resolve(product), PACKED_DAY);
  }

  /** Products that have packed days or kept schemas. */
  List<String> products() throws IOException {
    var products = new ArrayList<String>();
    for (var path : list(root)) {
      var name = String.valueOf(path.getFileName());
      if (Files.isDirectory(path) && PRODUCT.matcher(name).matches()) {
        products.add(name);
      }
    }
    return products;
  }

  private static List<LocalDate> days(Path folder, Pattern name) throws IOException {
    var days = new ArrayList<LocalDate>();
    for (var path : list(folder)) {
      day(path, name).ifPresent(days::add);
    }
    return days;
  }

  private static Optional<LocalDate> day(Path path, Pattern name) {
    var matcher = name.matcher(String.valueOf(path.getFileName()));
    return matcher.matches() ? Optional.of(LocalDate.parse(matcher.group(1))) : Optional.empty();
  }

  static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (var paths = Files.list(folder)) {
      return paths.sorted().toList();
    }
  }
}
