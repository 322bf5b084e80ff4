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

  private static final Pattern BESIDE_A_DAY =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.duckdb\\.(wal|damaged).*");
  private static final String SCRATCH = ".scratch";
  private static final String FILES_LOCK = "files.lock";
  private static final String WRITING_LOCK = "writing.lock";
  private static final String SUMMARIES = ".summaries";
  private static final Pattern SUMMARY = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\.json");

  /** A volume may have other folders, such as lost+found, which only root may read. */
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

  /** Opens this folder, or creates it. */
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
        // Another process has made it.
      }
    }
    return new DataFolder(root, Scratch.among(shared));
  }

  /** Opens a folder that this process only reads, and in which it changes nothing. */
  public static DataFolder toRead(Path folder) {
    return new DataFolder(folder.toAbsolutePath(), null);
  }

  /** Whether it was opened with {@link #toRead}. */
  public boolean isReadOnly() {
    return isReadOnly;
  }

  /** For files that DuckDB writes when memory is short, and for incomplete files. */
  public synchronized Path scratch() {
    if (temporary == null) {
      temporary = Scratch.ofAReader(root.resolve(SCRATCH));
    }
    return temporary.folder();
  }

  Path root() {
    return root;
  }

  /**
   * Shared while files are read or packed, so that nothing is derived from what is being deleted.
   */
  FolderLock filesLock() {
    return filesLock;
  }

  /** Shared while a day is opened for writing. A writer closes its day while a deletion has it. */
  FolderLock writingLock() {
    return writingLock;
  }

  /** A file that each deletion replaces. */
  public Path deletionMark() {
    return root.resolve(SCRATCH).resolve("last-deletion");
  }

  /** The list of the fields that are deleted for good; it may not exist. */
  public Path deletedFields() {
    return root.resolve("deleted-fields.txt");
  }

  /** The list of the deletions that a replay of the topic must not undo; it may not exist. */
  Path deletedMessages() {
    return root.resolve("deleted-messages.txt");
  }

  /** How far the packed days reach in the topic; it may not exist. */
  Path topicPosition() {
    return root.resolve("topic-position.txt");
  }

  /** Writes a list so that a crash leaves the old one or the new one. It has no messages. */
  void replace(Path list, Collection<String> lines) throws IOException {
    var complete = Files.write(scratch().resolve(list.getFileName()), lines);
    Ownership.makeReadable(complete, root);
    DurableFile.move(complete, list);
  }

  /** The lines of a list, without comments; none if it does not exist. */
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

  /** Returns the stored days of all products, open or packed, that lie after {@code today}. */
  public List<LocalDate> daysAfter(LocalDate today) throws IOException {
    var days = packedDays();
    days.addAll(openDays());
    return List.copyOf(days.tailSet(today, false));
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

  /** Removes what running collectors have copied from open days. They copy the days again. */
  void removeCopies() throws IOException {
    for (var process : list(root.resolve(SCRATCH))) {
      if (Files.isDirectory(process.resolve(OpenDayCopies.FOLDER))) {
        Scratch.remove(process.resolve(OpenDayCopies.FOLDER));
      }
    }
  }

  /** Removes all summaries of some products. */
  void removeSummaries(Predicate<String> products) throws IOException {
    for (var folder : list(root.resolve(SUMMARIES))) {
      if (products.test(String.valueOf(folder.getFileName()))) {
        Scratch.remove(folder);
      }
    }
  }

  /**
   * What crashes and copies have left of some days, and no collector reads: damaged files, and logs
   * without their file.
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

  /** Whether anything is stored here, or was until a deletion. */
  public boolean hasDays() throws IOException {
    return !days().isEmpty() || Files.exists(deletionMark());
  }

  /** The days of which any file is here. */
  NavigableSet<LocalDate> days() throws IOException {
    var days = packedDays();
    days.addAll(openDays());
    days.addAll(damagedDays());
    return days;
  }

  /** The days that are packed for any product. */
  NavigableSet<LocalDate> packedDays() throws IOException {
    var days = new TreeSet<LocalDate>();
    for (var product : products()) {
      days.addAll(packedDays(product));
    }
    return days;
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
