package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** Whether the disk of a data folder has room. */
final class Disk {

  /** In bytes: enough for the longest message. */
  private static final int ROOM = 512 * 1024;

  /** The words of Unix and of Windows. */
  private static final Pattern NO_ROOM =
      Pattern.compile("No space left|Disk quota exceeded|not enough space");

  private Disk() {}

  static boolean isFull(Path folder) {
    try {
      return Files.getFileStore(folder).getUsableSpace() < ROOM;
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Whether a write has failed for lack of room. The failed write may have freed some again. */
  static boolean explains(Exception failure, DataFolder data) {
    return NO_ROOM.matcher(String.valueOf(failure.getMessage())).find()
        || isFull(data.isReadOnly() ? data.scratch() : data.root());
  }

  /** Why a write has failed, in one line. */
  static String cause(Exception failure, DataFolder data) {
    return explains(failure, data)
        ? DiskFull.text(data)
        : requireNonNullElse(failure.getMessage(), failure.toString())
            .lines()
            .findFirst()
            .orElse("");
  }

  /** Writes a file and removes it again. Unlike the free space, that also shows a quota. */
  static void probe(DataFolder data) throws IOException {
    var file = Files.createDirectories(data.scratch()).resolve("probe");
    var bytes = new byte[ROOM];
    // A file system that compresses would need no room for zeros.
    ThreadLocalRandom.current().nextBytes(bytes);
    try {
      Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.DSYNC);
    } finally {
      Files.deleteIfExists(file);
    }
  }
}
