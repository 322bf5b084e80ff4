package dev.usagetelemetry.logging;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Writes to the standard error of the process, even if the server redirects {@code System.err}.
 * Never uses standard output, which scripts parse.
 *
 * <p>Uses the file descriptor, since a {@code PrintStream} swallows errors. A failed write, the
 * null device and a deleted file all count as not written.
 */
public final class StandardError implements Output {

  public StandardError() {}

  @Override
  public Reach write(String text) {
    // Check the descriptor again after writing, since an empty file can look like the null device.
    return expected() != Reach.NOBODY && written(text + System.lineSeparator())
        ? expected()
        : Reach.NOBODY;
  }

  @Override
  public Reach expected() {
    return Descriptors.ofStandardStream(FileDescriptor.err);
  }

  private static boolean written(String line) {
    // Do not close the stream: the descriptor belongs to the process.
    @SuppressWarnings("resource")
    var stream = new FileOutputStream(FileDescriptor.err);
    try {
      stream.write(line.getBytes(StandardCharsets.UTF_8));
      return true;
    } catch (IOException notTaken) {
      return false;
    }
  }
}
