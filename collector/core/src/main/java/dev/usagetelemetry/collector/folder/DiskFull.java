package dev.usagetelemetry.collector.folder;

import java.io.IOException;

/**
 * Thrown when a write fails because the disk of the data folder, or of a reader's temporary folder,
 * is full.
 */
public final class DiskFull extends IOException {
  public DiskFull(DataFolder data, Exception cause) {
    super(text(data), cause);
  }

  static String text(DataFolder data) {
    return data.isReadOnly()
        ? "the disk of %s is full".formatted(data.scratch())
        : "the disk of %s is full: free some space, or restart with a shorter --keep"
            .formatted(data.root());
  }
}
