package dev.usagetelemetry.java8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.nio.file.Paths;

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

  @Backport(of = ByteArrayOutputStream.class)
  public static final class OfByteArrayOutputStream {
    private OfByteArrayOutputStream() {}

    public static String toString(ByteArrayOutputStream bytes, Charset charset) {
      return new String(bytes.toByteArray(), charset);
    }
  }

  @Backport(of = Path.class)
  public static final class OfPath {
    private OfPath() {}

    public static Path of(String first, String[] more) {
      return Paths.get(first, more);
    }
  }

  @Backport(of = ByteBuffer.class)
  public static final class OfByteBuffer {
    private OfByteBuffer() {}

    /**
     * Flips through the type {@code Buffer}, since Java 8 has no {@code flip} that returns a {@code
     * ByteBuffer}.
     */
    public static ByteBuffer flip(ByteBuffer bytes) {
      Buffer buffer = bytes;
      buffer.flip();
      return bytes;
    }
  }
}
