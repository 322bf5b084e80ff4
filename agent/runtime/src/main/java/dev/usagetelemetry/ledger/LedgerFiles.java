package dev.usagetelemetry.ledger;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.LedgerLine.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The files of a ledger: the current file and the rotated ones, of which {@code FILE.1} is the
 * newest. The hash chain continues across them.
 */
public final class LedgerFiles {

  public static final int KEPT = 9;

  private static final long ROTATION_BYTES = 1024 * 1024;

  /**
   * The largest file that can be a ledger: a full file, one more message, and some room to spare.
   */
  private static final int MAX_FILE_BYTES = 8 * 1024 * 1024;

  /** Far more than a full file has. Millions of short lines would fill the heap. */
  private static final int MAX_LINES = 50_000;

  private static final int MAX_READ_ATTEMPTS = 20;
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

  private final Path file;
  private final long rotationBytes;

  /**
   * Resolves a symbolic link first, since a rotation would otherwise rename the link.
   *
   * @param file the current ledger file
   * @param rotationBytes the length at which a new file begins
   */
  public LedgerFiles(Path file, long rotationBytes) {
    this.file = followed(file);
    this.rotationBytes = rotationBytes;
  }

  public Path file() {
    return file;
  }

  private static Path followed(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException notThereYet) {
      return file.toAbsolutePath();
    }
  }

  public LedgerFiles(Path file) {
    this(file, ROTATION_BYTES);
  }

  /** Returns the ledger's existing files, the oldest first. */
  public List<Path> oldestFirst() {
    var files = new ArrayList<Path>();
    for (var age = KEPT; age > 0; age--) {
      if (isThere(older(age))) {
        files.add(older(age));
      }
    }
    if (isThere(file)) {
      files.add(file);
    }
    return files;
  }

  /**
   * Reads all lines of all files, the oldest first. After a failure, as when a server writes at the
   * same time, it retries for about 0.2 seconds.
   *
   * @throws UnusableFile if a file is not regular, too long or unreadable
   */
  public List<LedgerLine> lines() throws UnusableFile {
    for (var tries = 1; ; tries++) {
      try {
        return linesNow();
      } catch (UnusableFile unusable) {
        if (tries == MAX_READ_ATTEMPTS) {
          throw unusable;
        }
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      }
    }
  }

  private List<LedgerLine> linesNow() throws UnusableFile {
    var lines = new ArrayList<LedgerLine>();
    for (var each : oldestFirst()) {
      lines.addAll(lines(each));
    }
    LedgerLine.markForeignLines(lines);
    return lines;
  }

  private static List<LedgerLine> lines(Path file) throws UnusableFile {
    var bytes = NamedFile.bytes(file.toFile(), MAX_FILE_BYTES);
    if (hasTooManyLines(bytes)) {
      throw new UnusableFile("has more lines than a ledger can have");
    }
    return LedgerLine.all(bytes);
  }

  private static boolean hasTooManyLines(byte[] bytes) {
    var lineEnds = 0;
    for (var each : bytes) {
      lineEnds += each == '\n' ? 1 : 0;
    }
    return lineEnds > MAX_LINES;
  }

  /**
   * Returns whether rotation may have deleted older files: the oldest file that is kept ({@code
   * FILE.9}) exists and is full. Otherwise the ledger must begin with entry 1.
   */
  public boolean mayHaveLostOlder() throws IOException {
    return isThere(older(KEPT)) && Files.size(older(KEPT)) >= rotationBytes;
  }

  /**
   * Reads the end of the hash chain: the lines of the newest file that has an entry, and of any
   * newer files.
   *
   * @throws NotALedger if one of the files is not a ledger
   */
  List<LedgerLine> end() throws IOException {
    var end = new ArrayList<LedgerLine>();
    var files = oldestFirst();
    for (var i = files.size() - 1; i >= 0 && LedgerLine.lastNumber(end) == 0; i--) {
      end.addAll(0, ownLines(files.get(i)));
    }
    LedgerLine.markForeignLines(end);
    if (!end.isEmpty() && end.get(end.size() - 1).kind() == Kind.FOREIGN) {
      throw new NotALedger();
    }
    return end;
  }

  /**
   * Reads the lines of a ledger file, and throws {@link NotALedger} for any other file. A ledger
   * ends with an entry, perhaps followed by truncated lines. A file without an entry must be empty
   * or hold only the start of one, since other files begin with a brace too.
   */
  private static List<LedgerLine> ownLines(Path file) throws IOException {
    if (file.toFile().length() > MAX_FILE_BYTES) {
      throw new NotALedger();
    }
    var bytes = NamedFile.bytes(file.toFile(), MAX_FILE_BYTES);
    if (hasTooManyLines(bytes)) {
      throw new NotALedger();
    }
    var lines = LedgerLine.all(bytes);
    var whole = lines.size();
    while (whole > 0 && lines.get(whole - 1).kind() == Kind.CUT_SHORT) {
      whole--;
    }
    var isOurs =
        whole > 0
            ? lines.get(whole - 1).kind() == Kind.ENTRY
            : lines.isEmpty() || (lines.size() == 1 && lines.get(0).isRecognizable());
    if (!isOurs) {
      throw new NotALedger();
    }
    return lines;
  }

  boolean isFull() {
    return file.toFile().length() >= rotationBytes;
  }

  /**
   * Rotates the ledger: deletes {@code FILE.9}, renames each other file to the next older name, and
   * starts a new file.
   *
   * @throws NotALedger if one of the files is not a ledger
   */
  void rotate() throws IOException {
    for (var each : oldestFirst()) {
      if (LedgerLine.lastNumber(ownLines(each)) == 0) {
        throw new NotALedger();
      }
    }
    Files.deleteIfExists(older(KEPT));
    for (var age = KEPT - 1; age > 0; age--) {
      if (isThere(older(age))) {
        Files.move(older(age), older(age + 1));
      }
    }
    Files.move(file, older(1), StandardCopyOption.ATOMIC_MOVE);
    SharedAccess.createLike(older(1), file);
  }

  Path lock() {
    return file.resolveSibling(file.getFileName() + ".lock");
  }

  private Path older(int age) {
    return file.resolveSibling(file.getFileName() + "." + age);
  }

  /**
   * Returns whether a path may exist. A broken link counts as existing, so that it is reported and
   * not written through.
   */
  private static boolean isThere(Path path) {
    return Presence.of(path.toFile()) != Presence.NOT_THERE;
  }
}
