package dev.usagetelemetry.transmit;

import java.util.OptionalLong;

/** The outcome of one attempt to send. */
public sealed interface Outcome {

  /** The endpoint answered with a 2xx status. */
  record Delivered() implements Outcome {}

  /**
   * The attempt failed.
   *
   * @param reason a few words for the log, with no name, address or path in them
   * @param retryAfterSeconds how long the endpoint asked us to wait, if it did
   * @param isFinal whether a retry with the same message would fail again
   */
  record Failed(String reason, OptionalLong retryAfterSeconds, boolean isFinal) implements Outcome {
    /** A failure after which a retry may succeed. */
    public Failed(String reason) {
      this(reason, OptionalLong.empty(), false);
    }
  }
}
