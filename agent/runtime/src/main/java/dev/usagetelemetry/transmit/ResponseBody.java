package dev.usagetelemetry.transmit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/**
 * Reads an HTTP response's body up to a size limit. The timeout of the whole attempt ends a body
 * that arrives too slowly.
 */
final class ResponseBody {

  private ResponseBody() {}

  /**
   * Reads at most {@code maxBytes} of the body that follows {@code head} in the stream. The result
   * is empty if the head announces no body, or is incomplete.
   */
  static byte[] read(ResponseHead head, InputStream in, int maxBytes) throws IOException {
    if (head.saysNoBody() || !head.isComplete()) {
      return new byte[0];
    }
    var isChunked =
        head.field("transfer-encoding").orElse("").toLowerCase(Locale.ROOT).endsWith("chunked");
    return isChunked ? chunks(in, maxBytes) : in.readNBytes(length(head, maxBytes));
  }

  /**
   * Returns how many bytes to read: the {@code Content-Length}, but at most {@code maxBytes}.
   * Without that field, the body ends with the connection, so the result is {@code maxBytes}.
   */
  private static int length(ResponseHead head, int maxBytes) {
    try {
      var length = Long.parseLong(head.field("content-length").orElse("" + maxBytes));
      return (int) Math.max(0, Math.min(maxBytes, length));
    } catch (NumberFormatException unknown) {
      return maxBytes;
    }
  }

  private static byte[] chunks(InputStream in, int maxBytes) throws IOException {
    var body = new ByteArrayOutputStream();
    for (var next = size(in, maxBytes); next > 0; next = size(in, maxBytes)) {
      body.write(in.readNBytes(Math.min(next, maxBytes - body.size())));
      if (body.size() == maxBytes) {
        break;
      }
      in.readNBytes(2);
    }
    return body.toByteArray();
  }

  /**
   * Reads a chunk's size line (hexadecimal digits, and maybe an extension), and returns the size,
   * but at most {@code maxBytes}.
   */
  private static int size(InputStream in, int maxBytes) throws IOException {
    var size = 0L;
    var isSize = true;
    for (var b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
      var digit = Character.digit(b, 16);
      isSize &= digit >= 0;
      size = isSize ? Math.min(size * 16 + digit, maxBytes) : size;
    }
    return (int) size;
  }
}
