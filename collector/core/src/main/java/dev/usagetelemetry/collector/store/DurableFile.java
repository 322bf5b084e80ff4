package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Moves a finished file into place durably and atomically, so that a crash leaves either all of it
 * or nothing.
 */
final class DurableFile {
  private DurableFile() {}

  /** Replaces the file {@code to} with {@code complete}, keeping its owner and permissions. */
  static void replace(Path complete, Path to) throws IOException {
    Ownership.copy(to, complete);
    move(complete, to);
  }

  static void move(Path complete, Path to) throws IOException {
    var folder = Files.createDirectories(requireNonNull(to.getParent()));
    try (var written = FileChannel.open(complete, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    Files.move(complete, to, StandardCopyOption.ATOMIC_MOVE);
    // Sync the directory so that the rename survives a crash. Windows cannot open a directory, and
    // has no equivalent call.
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (var entry = FileChannel.open(folder)) {
        entry.force(true);
      }
    }
  }
}
