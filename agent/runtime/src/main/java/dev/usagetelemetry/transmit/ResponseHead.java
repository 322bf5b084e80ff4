package dev.usagetelemetry.transmit;

import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The status and header fields of an HTTP response.
 *
 * @param lines the status line and then the header fields, with folded fields joined into one line
 * @param isComplete false if the head was too long to be read to its end
 */
record ResponseHead(int status, List<String> lines, boolean isComplete) {

  /**
   * The most bytes of a response head that are kept. A front end's cookies and security policies
   * can take several KiB. The status line comes first, so a longer head still has its status.
   */
  private static final int MAX_HEAD_BYTES = 64 * 1024;

  /**
   * This 1xx status counts as an error and not as an interim response, since the agent asks for no
   * other protocol.
   */
  private static final int SWITCHING_PROTOCOLS = 101;

  private static final int NO_CONTENT = 204;

  /**
   * Reads the head of the final response, up to its blank line or the size limit. It reads byte by
   * byte, since TLS follows a proxy's response and must not be consumed. Interim responses are
   * skipped (RFC 9110, 15.2); the attempt's timeout ends an endless series.
   *
   * @throws IOException if the connection breaks first, or the response is not HTTP/1
   */
  static ResponseHead read(InputStream in) throws IOException {
    ResponseHead head = readOne(in);
    while (head.isInterim()) {
      head = readOne(in);
    }
    return head;
  }

  boolean isSuccess() {
    return status >= 200 && status <= 299;
  }

  boolean isRedirect() {
    return status >= 300 && status <= 399;
  }

  boolean saysNoBody() {
    return status == NO_CONTENT || field("content-length").equals(Optional.of("0"));
  }

  Optional<String> field(String name) {
    return lines.stream()
        .skip(1)
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2 && parts[0].strip().equalsIgnoreCase(name))
        .map(parts -> parts[1].strip())
        .findFirst();
  }

  private boolean isInterim() {
    return status <= 199 && status != SWITCHING_PROTOCOLS;
  }

  private static ResponseHead readOne(InputStream in) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream(512);
    int lineLength = 0;
    boolean whole = false;
    // Whether to read on past the size limit, discarding the excess. An interim (1xx) head needs
    // that, since the real response follows it.
    boolean mustEnd = false;
    while (!whole && (read.size() < MAX_HEAD_BYTES || mustEnd)) {
      int b = in.read();
      if (b < 0) {
        throw new SendingException(Kind.RESPONSE_CUT_OFF);
      }
      if (read.size() < MAX_HEAD_BYTES) {
        read.write(b);
        mustEnd = read.size() == MAX_HEAD_BYTES && headIn(read, false).isInterim();
      }
      if (b != '\n') {
        lineLength += b == '\r' ? 0 : 1;
      } else if (lineLength == 0) {
        whole = true;
      } else {
        lineLength = 0;
      }
    }
    return headIn(read, whole);
  }

  private static ResponseHead headIn(ByteArrayOutputStream read, boolean whole)
      throws SendingException {
    String text =
        new String(read.toByteArray(), StandardCharsets.ISO_8859_1).replaceAll("\r?\n[ \t]+", " ");
    List<String> lines = List.of(text.split("\r?\n", -1));
    return new ResponseHead(statusIn(lines.get(0)), lines, whole);
  }

  private static int statusIn(String line) throws SendingException {
    boolean isStatusLine =
        line.length() >= 12
            && line.startsWith("HTTP/1.")
            && line.charAt(8) == ' '
            && (line.length() == 12 || line.charAt(12) == ' ');
    if (isStatusLine) {
      try {
        int status = Integer.parseInt(line.substring(9, 12));
        if (status >= 100) {
          return status;
        }
      } catch (NumberFormatException notAStatus) {
        // Fall through to the exception below.
      }
    }
    throw new SendingException(Kind.RESPONSE_NOT_HTTP);
  }
}
