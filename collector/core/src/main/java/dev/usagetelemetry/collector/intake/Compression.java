package dev.usagetelemetry.collector.intake;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Unpacks a body that a relay has compressed. */
final class Compression {

  /** For the header {@code Accept-Encoding}. */
  static final String KNOWN = "gzip, deflate";

  /** In bytes. A relay puts the messages of many servers into one request. */
  private static final int LONGEST = 4 * 1024 * 1024;

  private Compression() {}

  /**
   * The body as its sender wrote it.
   *
   * @param encoding the value of {@code Content-Encoding}, in lower case
   */
  static byte[] unpack(String encoding, byte[] body) throws RefusedRequest {
    if (encoding.isEmpty() || encoding.equals("identity")) {
      return body;
    }
    try (var in = open(encoding, new ByteArrayInputStream(body))) {
      var unpacked = in.readNBytes(LONGEST);
      if (in.read() >= 0) {
        throw new RefusedRequest(413, "longer than %,d bytes when unpacked".formatted(LONGEST));
      }
      return unpacked;
    } catch (IOException damaged) {
      throw new RefusedRequest(400, "not compressed as Content-Encoding says");
    }
  }

  private static InputStream open(String encoding, InputStream in)
      throws IOException, RefusedRequest {
    return switch (encoding) {
      case "gzip", "x-gzip" -> new GZIPInputStream(in);
      // OpenTelemetry's collector calls it zlib.
      case "deflate", "zlib" -> new InflaterInputStream(in);
      default -> throw new RefusedRequest(415, "use one of these compressions, or none: " + KNOWN);
    };
  }
}
