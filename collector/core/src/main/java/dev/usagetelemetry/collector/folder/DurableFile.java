package dev.usagetelemetry.collector.folder;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Moves a finished file into place, so that a crash leaves either all of it or nothing. */
public final class DurableFile {
  private DurableFile() {}

  /**
   * Moves {@code complete} over the existing file {@code to}, whose owner and permissions are kept.
   */
  public static void replace(Path complete, Path to) throws IOException {
    Ownership.copy(to, complete);
    move(complete, to);
  }

  public static void move(Path complete, Path to) throws IOException {
    var folder = Files.createDirectories(requireNonNull(to.getParent()));
    try (var written = FileChannel.open(complete, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    Files.move(complete, to, StandardCopyOption.ATOMIC_MOVE);
    // Sync the directory so that the rename survives a crash. Windows has no way to do so.
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (var entry = FileChannel.open(folder)) {
        entry.force(true);
      }
    }
  }
}
