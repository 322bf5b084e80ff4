package dev.usagetelemetry.java8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Java 8 backports of newer methods of byte streams, paths and buffers. */
public final class IoBackports {

  private static final int BUFFER = 8192;

  private IoBackports() {}

  @Backport(of = InputStream.class)
  public static final class OfInputStream {
    private OfInputStream() {}

    public static byte[] readAllBytes(InputStream in) throws IOException {
      return readNBytes(in, Integer.MAX_VALUE);
    }

    public static byte[] readNBytes(InputStream in, int limit) throws IOException {
      var all = new ByteArrayOutputStream();
      var buffer = new byte[BUFFER];
      while (all.size() < limit) {
        var read = in.read(buffer, 0, Math.min(buffer.length, limit - all.size()));
        if (read < 0) {
          break;
        }
        all.write(buffer, 0, read);
      }
      return all.toByteArray();
    }
  }
}
