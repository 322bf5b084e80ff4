package dev.usagetelemetry.collector.intake;

import java.util.Arrays;

/** A range of bytes in a request's body that has not been parsed yet. */
final class Slice {

  private final byte[] bytes;
  private final int offset;
  private final int length;

  Slice(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
  }

  /** Returns the backing array with the whole body, not just this slice. */
  byte[] bytes() {
    return bytes;
  }

  int offset() {
    return offset;
  }

  int length() {
    return length;
  }

  /** Returns a sub-slice, with {@code from} relative to the start of this slice. */
  Slice part(int from, int partLength) {
    return new Slice(bytes, offset + from, partLength);
  }

  byte[] copy() {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }
}
