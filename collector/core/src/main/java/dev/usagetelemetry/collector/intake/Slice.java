package dev.usagetelemetry.collector.intake;

import java.util.Arrays;

/** A part of a request's body, not yet parsed. */
final class Slice {

  private final byte[] bytes;
  private final int offset;
  private final int length;

  Slice(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
  }

  /** The whole body. */
  byte[] bytes() {
    return bytes;
  }

  int offset() {
    return offset;
  }

  int length() {
    return length;
  }

  /** A part of it, counted from its own beginning. */
  Slice part(int from, int partLength) {
    return new Slice(bytes, offset + from, partLength);
  }

  byte[] copy() {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }
}
