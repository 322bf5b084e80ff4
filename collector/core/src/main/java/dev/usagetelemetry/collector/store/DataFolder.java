package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Knows the layout of the {@code --data} folder. An "open day" such as {@code 2026-11-27.duckdb}
 * holds the messages of today, or of a day that is not packed yet. A "packed day" such as {@code
 * kafka/2026-11-26.parquet} holds one product's messages of a past day.
 */
public final class DataFolder {

  /** The suffix that is appended to the name of a damaged file when it is set aside. */
  static final String DAMAGED = ".damaged";

  private static final Pattern OPEN_DAY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb");
  private static final Pattern DAMAGED_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb(\\.wal)?" + Pattern.quote(DAMAGED) + ".*");
  private static final Pattern LOST_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb" + Pattern.quote(DAMAGED) + ".*");
  private static final Pattern PACKED_DAY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.parquet");

  private static final Pattern BESIDE_A_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb\\.(wal|damaged).*");
  private static final String SCRATCH = ".scratch";
  private static final String FILES_LOCK = "files.lock";
  private static final String WRITING_LOCK = "writing.lock";
  private static final String SUMMARIES = ".summaries";
  private static final Pattern SUMMARY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.json");

  /**
   * Matches the name of a product's folder. It excludes other folders of a volume, such as
   * lost+found, which only root may read.
   */
  private static final Pattern PRODUCT = Pattern.compile("[a-z0-9][a-z0-9-]*");

  private final Path root;
  private final boolean isReadOnly;
  private @Nullable Scratch temporary;
  private final FolderLock filesLock;
  private final FolderLock writingLock;
  private volatile List<LocalDate> skipped = List.of();

  private DataFolder(Path root, @Nullable Scratch temporary) {
    this.isReadOnly = temporary == null;
    this.root = root;
    this.temporary = temporary;
    this.filesLock = new FolderLock(root.resolve(SCRATCH).resolve(FILES_LOCK));
    this.writingLock = new FolderLock(root.resolve(SCRATCH).resolve(WRITING_LOCK));
  }

  /** Opens a data folder for writing, and creates the folder and its lock files if necessary. */
  public static DataFolder in(Path folder) throws IOException {
    var root = Files.createDirectories(folder).toAbsolutePath();
    var shared = root.resolve(SCRATCH);
    if (Files.notExists(shared)) {
      Ownership.makeReadable(Files.createDirectories(shared), root);
    }
    for (var lock : List.of(Scratch.LOCK, FILES_LOCK, WRITING_LOCK)) {
      try {
        Ownership.makeReadable(Files.createFile(shared.resolve(lock)), root);
      } catch (FileAlreadyExistsException usual) {
        // The lock file exists from an earlier start or from another process.
      }
    }
    return new DataFolder(root, Scratch.among(shared));
  }

  /** Opens a data folder for reading only. This process will change nothing in it. */
  public static DataFolder toRead(Path folder) {
    return new DataFolder(folder.toAbsolutePath(), null);
  }

  public boolean isReadOnly() {
    return isReadOnly;
  }

  /**
   * Returns this process's temporary folder, for DuckDB's spill files and for files that are still
   * being written.
   */
  public synchronized Path scratch() {
    if (temporary == null) {
      temporary = Scratch.forReader(root.resolve(SCRATCH));
    }
    return temporary.folder();
  }

  Path root() {
    return root;
  }

  /**
   * Returns the lock that is shared while days are read or converted to Parquet. A deletion holds
   * it exclusively, so that no copy or summary is made from data that is being deleted.
   */
  FolderLock filesLock() {
    return filesLock;
  }

  /**
   * Returns the lock that a writer shares while it opens a day's DuckDB file. While a deletion
   * holds the lock exclusively, writers close their file.
   */
  FolderLock writingLock() {
    return writingLock;
  }

  /**
   * Returns the marker file that each deletion replaces, so that a running collector can notice the
   * deletion.
   */
  public Path deletionMark() {
    return root.resolve(SCRATCH).resolve("last-deletion");
  }

  /** Returns the path of the list of permanently deleted fields. The file may not exist. */
  public Path deletedFields() {
    return root.resolve("deleted-fields.txt");
  }

  /**
   * Returns the path of the list of deleted messages, which must not be stored again when the Kafka
   * topic is replayed. The file may not exist.
   */
  Path deletedMessages() {
    return root.resolve("deleted-messages.txt");
  }

  /**
   * Returns the path of the file with the Kafka offsets up to which messages have been packed into
   * Parquet files. The file may not exist.
   */
  Path topicPosition() {
    return root.resolve("topic-position.txt");
  }

  /**
   * Replaces a text file atomically, so that a crash leaves either the old or the new content. The
   * file is readable by all users, so it must not contain messages.
   */
  void replace(Path list, Collection<String> lines) throws IOException {
    var complete = Files.write(scratch().resolve(list.getFileName()), lines);
    Ownership.makeReadable(complete, root);
    DurableFile.move(complete, list);
  }

  /**
   * Reads the lines of a text file, without blank lines and comments. A missing file has no lines.
   */
  static List<String> lines(Path list) throws IOException {
    return Files.notExists(list)
        ? List.of()
        : TextFile.read(list)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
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

  /** Records the days whose DuckDB file the current read could not open, for {@link #gaps}. */
  void skipped(List<LocalDate> days) {
    skipped = List.copyOf(days);
  }

  /**
   * Returns the days whose messages were stored but cannot be read, in ascending order.
   *
   * @param read the product's readable files, as {@link Archive#read} passes them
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

  /** Returns the stored days of all products that lie after {@code today}. */
  public List<LocalDate> daysAfter(LocalDate today) throws IOException {
    var days = packedDays();
    days.addAll(openDays());
    return List.copyOf(days.tailSet(today, false));
  }

  /**
   * Returns the path of the cached query results for a day's Parquet file. They can be recomputed.
   */
  Path summary(String product, LocalDate day) {
    return root.resolve(SUMMARIES).resolve(product).resolve(day + ".json");
  }

  /** Removes each cached summary whose day's Parquet file has expired or was removed. */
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

  /**
   * Removes the temporary Parquet copies of DuckDB files from the scratch folders of all processes.
   * A running collector makes its copies again when it needs them.
   */
  void removeCopies() throws IOException {
    for (var process : list(root.resolve(SCRATCH))) {
      if (Files.isDirectory(process.resolve(OpenDayCopies.FOLDER))) {
        Scratch.remove(process.resolve(OpenDayCopies.FOLDER));
      }
    }
  }

  void removeSummaries(Predicate<String> products) throws IOException {
    for (var folder : list(root.resolve(SUMMARIES))) {
      if (products.test(String.valueOf(folder.getFileName()))) {
        Scratch.remove(folder);
      }
    }
  }

  /**
   * Returns the files of the matching days that a crash or a copy left behind and that no collector
   * reads: damaged files, unfinished repairs, and write-ahead logs without their DuckDB file.
   */
  List<Path> leftovers(Predicate<LocalDate> days) throws IOException {
    return list(root).stream()
        .filter(
            file ->
                day(file, BESIDE_A_DAY)
                    .filter(days)
                    .filter(
                        day ->
                            day(file, DAMAGED_DAY).isPresent()
                                || file.toString().endsWith(".new")
                                || Files.notExists(openDay(day)))
                    .isPresent())
        .toList();
  }

  void removeOpenDay(LocalDate day) throws IOException {
    // Remove the write-ahead log first: DuckDB would replay a leftover log into a new, empty file.
    Files.deleteIfExists(Path.of(openDay(day) + ".wal"));
    Files.deleteIfExists(openDay(day));
  }

  /** Removes the DuckDB file, the damaged files and the Parquet files of an expired day. */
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

  /** Returns whether the folder has any stored day, or has had data deleted from it. */
  public boolean hasDays() throws IOException {
    return !days().isEmpty() || Files.exists(deletionMark());
  }

  /** Returns all days that have a Parquet file, a DuckDB file or a damaged file. */
  NavigableSet<LocalDate> days() throws IOException {
    var days = packedDays();
    days.addAll(openDays());
    days.addAll(damagedDays());
    return days;
  }

  NavigableSet<LocalDate> packedDays() throws IOException {
    var days = new TreeSet<LocalDate>();
    for (var product : products()) {
      days.addAll(packedDays(product));
    }
    return days;
  }

  /** Returns the days that still have a DuckDB file, oldest first. */
  List<LocalDate> openDays() throws IOException {
    return days(root, OPEN_DAY);
  }

  List<LocalDate> damagedDays() throws IOException {
    return days(root, DAMAGED_DAY);
  }

  /** Returns the days for which the product has a Parquet file, oldest first. */
  List<LocalDate> packedDays(String product) throws IOException {
    return days(root.resolve(product), PACKED_DAY);
  }

  /** Returns the ids of the products that have a subfolder, for Parquet files or schema copies. */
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
