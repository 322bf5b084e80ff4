package dev.usagetelemetry.transmit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/** Reads the beginning of an HTTP response's body. The deadline of the exchange ends a slow one. */
final class ResponseBody {

  private static final int NO_CONTENT = 204;

  private ResponseBody() {}

  /**
   * The body, as far as it came.
   *
   * @param head of the response, whose body is next in the stream
   * @param longest how many bytes to read at most
   */
  static byte[] read(ResponseHead head, InputStream in, int longest) throws IOException {
    if (head.status() == NO_CONTENT || !head.isComplete()) {
      return new byte[0];
    }
    var isChunked =
        head.field("transfer-encoding").orElse("").toLowerCase(Locale.ROOT).endsWith("chunked");
    return isChunked ? chunks(in, longest) : in.readNBytes(length(head, longest));
  }

  /** Without a length, the body ends with the connection. */
  private static int length(ResponseHead head, int longest) {
    try {
      var length = Long.parseLong(head.field("content-length").orElse("" + longest));
      return (int) Math.max(0, Math.min(longest, length));
    } catch (NumberFormatException unknown) {
      return longest;
    }
  }

  private static byte[] chunks(InputStream in, int longest) throws IOException {
    var body = new ByteArrayOutputStream();
    for (var next = size(in, longest); next > 0; next = size(in, longest)) {
      body.write(in.readNBytes(Math.min(next, longest - body.size())));
      if (body.size() == longest) {
        break;
      }
      in.readNBytes(2);
    }
    return body.toByteArray();
  }

  /** The size of the next chunk, in hexadecimal digits that an extension may follow. */
  private static int size(InputStream in, int longest) throws IOException {
    var size = 0L;
    var isSize = true;
    for (var b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
      var digit = Character.digit(b, 16);
      isSize &= digit >= 0;
      size = isSize ? Math.min(size * 16 + digit, longest) : size;
    }
    return (int) size;
  }
}
