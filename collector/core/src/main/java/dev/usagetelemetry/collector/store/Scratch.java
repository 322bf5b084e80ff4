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
 * A temporary folder that belongs to this process alone. Several processes may use the same data
 * folder, and in containers they may even have the same process id, so ownership is shown by a file
 * lock. A new process removes the folders whose lock is free.
 */
public final class Scratch {

  static final String LOCK = "lock";
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private final Path folder;

  /** Never read: the reference keeps the channel, and so the file lock, alive with this object. */
  @SuppressWarnings("unused")
  private final FileChannel lock;

  private Scratch(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Creates and locks a scratch folder in {@code others}, the parent of all processes' scratch
   * folders, after removing those that are abandoned.
   */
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
   * Creates a private scratch folder for a process that only reads the data, and removes it at
   * exit. It is in the system's temporary folder, unless DuckDB's library cannot be loaded from
   * there.
   *
   * @param others the parent folder to use in that case
   */
  static Scratch forReader(Path others) {
    try {
      if (LibraryLoader.isNeeded() && Files.isWritable(requireNonNull(others.getParent()))) {
        var isFirst = Files.notExists(others);
        var scratch = among(others);
        if (isFirst) {
          Ownership.makeReadable(others, others.getParent());
          Ownership.makeReadable(others.resolve(LOCK), others.getParent());
        }
        removeAtExit(scratch.folder);
        return scratch;
      }
      var own = Files.createTempDirectory("telemetry");
      removeAtExit(own);
      return among(own);
    } catch (IOException nowhere) {
      throw new UncheckedIOException(nowhere);
    }
  }

  private static void removeAtExit(Path folder) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> removeIfPossible(folder)));
  }

  static void removeIfPossible(Path folder) {
    try {
      remove(folder);
    } catch (IOException | UncheckedIOException stays) {
      // Harmless: the files are temporary, and are cleaned up with the folder that contains them.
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
          // The folder may belong to another user. Leaving it only costs disk space.
        }
      }
    }
  }

  private static boolean isAbandoned(Path folder) throws IOException {
    if (!Files.exists(folder.resolve(LOCK))) {
      // Earlier releases made scratch folders without a lock file, so judge this folder by its age.
      var last = Files.getLastModifiedTime(folder).toInstant();
      return last.isBefore(Instant.now().minus(ABANDONED_AFTER));
    }
    try (var lock = open(folder.resolve(LOCK));
        var free = lock.tryLock()) {
      return free != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }

  /** Removes a folder recursively. */
  public static void remove(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  Path folder() {
    return folder;
  }
}
