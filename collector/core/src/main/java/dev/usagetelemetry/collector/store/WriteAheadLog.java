package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * DuckDB's log of a file. Behind a short head, it has entries of 8 bytes for the length, 8 for the
 * checksum, and the content.
 */
final class WriteAheadLog {

  private static final int HEAD = 16;

  private WriteAheadLog() {}

  /**
   * The log without a damaged entry, or cut there if the entry has no end.
   *
   * @param content where the content of the entry starts
   */
  static byte[] without(long content, Path log) throws IOException {
    var bytes = Files.readAllBytes(log);
    var start = Math.toIntExact(Math.max(0, Math.min(content, bytes.length) - HEAD));
    var end = bytes.length;
    if (start + HEAD <= bytes.length) {
      var length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(start);
      if (length >= 0 && length < bytes.length - start - HEAD) {
        end = Math.toIntExact(start + HEAD + length);
      }
    }
    var rest = Arrays.copyOf(bytes, start + bytes.length - end);
    System.arraycopy(bytes, end, rest, start, bytes.length - end);
    return rest;
  }
}
