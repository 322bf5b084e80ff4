package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/**
 * A folder for the temporary files of this process alone. Two processes may work on the same data,
 * and in two containers they may even have the same number. The folder of a process that is gone is
 * removed by the next one: its lock is free then.
 */
public final class Scratch {

  static final String LOCK = "lock";
  private static final Duration ABANDONED = Duration.ofDays(1);

  private final Path folder;

  /** Keeps the lock for as long as this object lives. */
  @SuppressWarnings("unused")
  private final FileChannel lock;

  private Scratch(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /** Makes one among those of other processes. */
  static synchronized Scratch among(Path others) throws IOException {
    Files.createDirectories(others);
    try (var turn = open(others.resolve(LOCK))) {
      var unusedTurn = turn.lock();
      removeAbandoned(others);
      var folder = Files.createTempDirectory(others, "process-");
      var lock = open(folder.resolve(LOCK));
      var unusedLock = lock.lock();
      return new Scratch(folder, lock);
    }
  }

  /**
   * Makes one that only this user can read, and that goes when the process ends. It is in the
   * system's temporary folder, unless that cannot hold DuckDB's library.
   *
   * @param others where it is in that case
   */
  static Scratch ofAReader(Path others) {
    try {
      if (LibraryLoader.isNeeded() && Files.isWritable(requireNonNull(others.getParent()))) {
        var isFirst = Files.notExists(others);
        var scratch = among(others);
        if (isFirst) {
          Ownership.makeReadable(others, others.getParent());
          Ownership.makeReadable(others.resolve(LOCK), others.getParent());
        }
        removeAtTheEnd(scratch.folder);
        return scratch;
      }
      var own = Files.createTempDirectory("telemetry");
      removeAtTheEnd(own);
      return among(own);
    } catch (IOException nowhere) {
      throw new UncheckedIOException(nowhere);
    }
  }

  private static void removeAtTheEnd(Path folder) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> removeIfPossible(folder)));
  }

  static void removeIfPossible(Path folder) {
    try {
      remove(folder);
    } catch (IOException | UncheckedIOException stays) {
      // The system cleans its temporary folder.
    }
  }

  private static FileChannel open(Path lock) throws IOException {
    return FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private static void removeAbandoned(Path others) throws IOException {
    try (var folders = Files.newDirectoryStream(others, Files::isDirectory)) {
      for (var folder : folders) {
        try {
          if (isAbandoned(folder)) {
            remove(folder);
          }
        } catch (IOException | UncheckedIOException stays) {
          // It may belong to another user. It takes only space.
        }
      }
    }
  }

  private static boolean isAbandoned(Path folder) throws IOException {
    if (!Files.exists(folder.resolve(LOCK))) {
      // Of an earlier version, which had no locks.
      var last = Files.getLastModifiedTime(folder).toInstant();
      return last.isBefore(Instant.now().minus(ABANDONED));
    }
    try (var lock = open(folder.resolve(LOCK));
        var free = lock.tryLock()) {
      return free != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }

  /** Removes a folder with all that is in it. */
  public static void remove(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** The folder. */
  Path folder() {
    return folder;
  }
}
