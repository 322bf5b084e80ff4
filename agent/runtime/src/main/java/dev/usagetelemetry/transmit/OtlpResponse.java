package dev.usagetelemetry.transmit;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Checks the body of a successful OTLP response, which can still say that the endpoint has dropped
 * the record: <a href="https://opentelemetry.io/docs/specs/otlp/#partial-success-1">partial
 * success</a>.
 */
final class OtlpResponse {

  /**
   * The most bytes of a response that are read. The response to a single log record needs far less.
   */
  static final int MAX_BODY_BYTES = 4096;

  /**
   * Matches a count of rejected log records above zero, which the JSON may have as a string or as a
   * number.
   */
  private static final Pattern REJECTED =
      Pattern.compile("\"rejected(LogRecords|_log_records)\"\\s*:\\s*\"?0*[1-9]");

  private OtlpResponse() {}

  static boolean isRejection(byte[] body) {
    return REJECTED.matcher(new String(body, StandardCharsets.UTF_8)).find();
  }
}
