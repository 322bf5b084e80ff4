package dev.usagetelemetry.transmit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The body of a successful response to OpenTelemetry's protocol. It can say that the endpoint has
 * dropped the record that it accepted: <a
 * href="https://opentelemetry.io/docs/specs/otlp/#partial-success-1">partial success</a>.
 */
final class OtlpResponse {

  /** In bytes. An answer to one record needs far less. */
  private static final int LONGEST = 4096;

  /** A count above zero, which JSON has as text or as a number. */
  private static final Pattern REJECTED =
      Pattern.compile("\"rejected(LogRecords|_log_records)\"\\s*:\\s*\"?0*[1-9]");

  private OtlpResponse() {}

  /**
   * Whether the endpoint has rejected the record.
   *
   * @param head of the response, whose body is next in the stream
   */
  static boolean isRejection(ResponseHead head, InputStream in) throws IOException {
    var isChunked =
        head.field("transfer-encoding").orElse("").toLowerCase(Locale.ROOT).endsWith("chunked");
    var body = isChunked ? chunks(in) : in.readNBytes(length(head));
    return REJECTED.matcher(new String(body, StandardCharsets.UTF_8)).find();
  }

  /** Without a length, the body ends with the connection. */
  private static int length(ResponseHead head) {
    try {
      var length = Long.parseLong(head.field("content-length").orElse("" + LONGEST));
      return (int) Math.max(0, Math.min(LONGEST, length));
    } catch (NumberFormatException unknown) {
      return LONGEST;
    }
  }

  private static byte[] chunks(InputStream in) throws IOException {
    var body = new ByteArrayOutputStream();
    for (var left = size(in); left > 0 && body.size() < LONGEST; left = size(in)) {
      body.write(in.readNBytes(Math.min(left, LONGEST)));
      in.readNBytes(2);
    }
    return body.toByteArray();
  }

  /** The size of the next chunk, in hexadecimal digits that an extension may follow. */
  private static int size(InputStream in) throws IOException {
    var size = 0L;
    var isSize = true;
    for (var b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
      var digit = Character.digit(b, 16);
      isSize &= digit >= 0;
      size = isSize ? Math.min(size * 16 + digit, LONGEST) : size;
    }
    return (int) size;
  }
}
