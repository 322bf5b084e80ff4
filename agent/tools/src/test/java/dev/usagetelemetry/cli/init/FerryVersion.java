package dev.usagetelemetry.cli.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells a version, but opens a file for it each time. */
final class FerryVersion {

  private FerryVersion() {}

  static String getVersion() throws IOException {
    return Files.readString(Path.of("version.txt"));
  }
}
