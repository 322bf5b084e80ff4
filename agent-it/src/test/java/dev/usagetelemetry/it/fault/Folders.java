package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates folders for the campaign. They stay until the next clean, so that a fault can be
 * investigated.
 */
final class Folders {

  private Folders() {}

  /** A new folder that every user may write to. */
  static Path create() throws IOException {
    var all = Files.createDirectories(Built.target().resolve("faults-run"));
    return makeWritable(Files.createTempDirectory(all, "host"));
  }

  /** Lets every user read and write the folder. */
  static Path makeWritable(Path folder) throws IOException {
    return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
  }
}
