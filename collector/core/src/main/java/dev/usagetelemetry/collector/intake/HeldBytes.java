package dev.usagetelemetry.collector.intake;

import java.util.concurrent.atomic.AtomicLong;

/** Accounts for the memory that one request holds, against a limit that all requests share. */
final class HeldBytes {

  /** The limit for the bodies of all requests in progress, both compressed and decompressed. */
  private static final long MAX_TOTAL_BYTES = 64L * 1024 * 1024;

  private final AtomicLong total;
  private final AtomicLong own = new AtomicLong();

  HeldBytes(AtomicLong total) {
    this.total = total;
  }

  /**
   * Charges bytes to this request, and refuses it if all requests together now exceed the limit.
   */
  void add(long bytes) throws RefusedRequest {
    own.addAndGet(bytes);
    if (total.addAndGet(bytes) > MAX_TOTAL_BYTES) {
      throw RefusedRequest.tooBusy();
    }
  }

  void release() {
    total.addAndGet(-own.getAndSet(0));
  }
}
