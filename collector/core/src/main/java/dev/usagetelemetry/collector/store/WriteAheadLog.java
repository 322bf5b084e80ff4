package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Repairs DuckDB's write-ahead log. After a short file header, each entry has an 8-byte length, an
 * 8-byte checksum, and the content.
 */
final class WriteAheadLog {

  private static final int ENTRY_HEADER_BYTES = 16;

  private WriteAheadLog() {}

  /**
   * Returns the bytes of the log without a damaged entry. If the entry's length is invalid,
   * everything from that entry on is cut off.
   *
   * @param content the byte offset at which the damaged entry's content starts
   */
  static byte[] without(long content, Path log) throws IOException {
    var bytes = Files.readAllBytes(log);
    var start = Math.toIntExact(Math.max(0, Math.min(content, bytes.length) - ENTRY_HEADER_BYTES));
    var end = bytes.length;
    if (start + ENTRY_HEADER_BYTES <= bytes.length) {
      var length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(start);
      if (length >= 0 && length < bytes.length - start - ENTRY_HEADER_BYTES) {
        end = Math.toIntExact(start + ENTRY_HEADER_BYTES + length);
      }
    }
    var rest = Arrays.copyOf(bytes, start + bytes.length - end);
    System.arraycopy(bytes, end, rest, start, bytes.length - end);
    return rest;
  }
}
