package dev.usagetelemetry.collector.intake;

import java.util.concurrent.atomic.AtomicLong;

/** Counts what one request keeps in memory against the limit that all requests share. */
final class HeldBytes {

  /** Of all requests that arrive or wait, packed and unpacked. */
  private static final long MOST_TOGETHER = 64L * 1024 * 1024;

  private final AtomicLong together;
  private final AtomicLong own = new AtomicLong();

  HeldBytes(AtomicLong together) {
    this.together = together;
  }

  /**
   * Counts more bytes.
   *
   * @throws RefusedRequest if all requests together have too many now
   */
  void add(long bytes) throws RefusedRequest {
    own.addAndGet(bytes);
    if (together.addAndGet(bytes) > MOST_TOGETHER) {
      throw RefusedRequest.tooBusy();
    }
  }

  /** Gives back all that it has counted. */
  void release() {
    together.addAndGet(-own.getAndSet(0));
  }
}
