package dev.usagetelemetry.file;

import java.io.IOException;

/**
 * Thrown for a file that cannot be used. The message says why, in words that follow the name of the
 * file or its setting: {@code is a folder}. It never contains the path.
 */
public final class UnusableFile extends IOException {

  private static final long serialVersionUID = 1L;

  public UnusableFile(String problem) {
    super(problem);
  }

  public String problem() {
    return String.valueOf(getMessage());
  }
}
