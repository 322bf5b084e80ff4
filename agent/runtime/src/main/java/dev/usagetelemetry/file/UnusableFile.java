package dev.usagetelemetry.file;

import java.io.IOException;

/**
 * Thrown for a file that cannot be used. The message says why, such as {@code is a folder}, and
 * never contains the path.
 */
public final class UnusableFile extends IOException {

  public UnusableFile(String problem) {
    super(problem);
  }

  public String problem() {
    return String.valueOf(getMessage());
  }
}
