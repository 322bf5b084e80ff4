package dev.usagetelemetry.ledger;

import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.StreamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.LedgerLine.Kind;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of a ledger: the current file and the rotated ones, of which {@code FILE.1} is the
 * newest. The hash chain continues across them.
 */
public final class LedgerFiles {

  public static final int KEPT = 9;

  private static final long ROTATION_BYTES = 1024 * 1024;

  /**
   * The largest file that a server continues: a full file, one more message, and some room to
   * spare.
   */
  private static final int MAX_FILE_BYTES = 8 * 1024 * 1024;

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
   * Passes on all lines of all files, the oldest first. It opens the files beforehand, so that a
   * server may rotate them meanwhile. If that fails, it retries for about 0.2 seconds.
   *
   * @param each gets a line and its name, such as "line 3", or "line 3 of ledger.1" if the ledger
   *     has several files. It returns false to skip the rest of the line's file.
   * @throws UnusableFile if a file is not regular or unreadable
   */
  public void read(BiPredicate<LedgerLine, String> each) throws IOException {
    for (var tries = 1; ; tries++) {
      var streams = new ArrayList<InputStream>();
      try {
        var files = oldestFirst();
        for (var one : files) {
          streams.add(StreamedFile.open(one.toFile()));
        }
        for (var i = 0; i < files.size(); i++) {
          var ofFile = files.size() == 1 ? "" : " of " + files.get(i).getFileName();
          LedgerLine.read(
              streams.get(i), line -> each.test(line, "line " + line.position() + ofFile));
        }
        return;
      } catch (UnusableFile | FileNotFoundException maybeRotated) {
        if (tries == MAX_READ_ATTEMPTS) {
          throw maybeRotated;
        }
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      } finally {
        for (var stream : streams) {
          stream.close();
        }
      }
    }
  }

  /**
   * Returns whether rotation may have deleted older files: the oldest file that is kept ({@code
   * FILE.9}) exists and is full. Otherwise the ledger must begin with entry 1.
   */
  public boolean mayHaveLostOlder() throws IOException {
    return isThere(older(KEPT)) && Files.size(older(KEPT)) >= rotationBytes;
  }

  /**
   * Reads the end of the hash chain: the newest file that has an entry, and any newer files.
   *
   * @param each is called with the lines of these files
   * @throws NotALedger if one of the files is not a ledger
   */
  End end(Consumer<LedgerLine> each) throws IOException {
    var files = oldestFirst();
    var number = 0L;
    LedgerLine last = null;
    for (var i = files.size() - 1; i >= 0 && number == 0; i--) {
      var end = endOf(files.get(i), each);
      number = end.number();
      last = last == null ? end.last() : last;
    }
    if (last != null && last.kind() == Kind.CUT_SHORT && !last.canStartEntry(number + 1)) {
      throw new NotALedger();
    }
    return new End(number, last);
  }

  /** The number of a ledger's last entry and its last line; 0 and null if it has none. */
  record End(long number, @Nullable LedgerLine last) {}

  private static FileEnd endOf(Path file, Consumer<LedgerLine> each) throws IOException {
    if (file.toFile().length() > MAX_FILE_BYTES) {
      throw new NotALedger();
    }
    var end = new FileEnd();
    try (var in = StreamedFile.open(file.toFile())) {
      LedgerLine.read(
          in,
          line -> {
            each.accept(line);
            return end.add(line);
          });
    }
    if (!end.isLedger()) {
      throw new NotALedger();
    }
    return end;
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
      if (endOf(each, line -> {}).number() == 0) {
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
