package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Puts a file in its place so that a crash leaves all of it or nothing. */
final class DurableFile {
  private DurableFile() {}

  /** Keeps the owner and the rights of the file that is there. */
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
    // Makes the new name last. Windows cannot open a folder, and has no such call.
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (var entry = FileChannel.open(folder)) {
        entry.force(true);
      }
    }
  }
}
