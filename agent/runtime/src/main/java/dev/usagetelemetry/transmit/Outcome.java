package dev.usagetelemetry.transmit;

import java.util.OptionalLong;

/** The outcome of one attempt to send. */
public sealed interface Outcome {

  /** The endpoint answered with a 2xx status. */
  record Delivered() implements Outcome {}

  /**
   * The attempt failed.
   *
   * @param retryAfterSeconds how long the endpoint asked us to wait, if it did
   * @param isFinal whether a retry with the same message would fail again
   */
  record Failed(Failure failure, OptionalLong retryAfterSeconds, boolean isFinal)
      implements Outcome {
    /** A failure after which a retry may succeed. */
    public Failed(Failure failure) {
      this(failure, OptionalLong.empty(), false);
    }

    /** A few words for the log. */
    public String reason() {
      return failure.toString();
    }

    /** Whether any other message would fail now, too. */
    public boolean concernsAllMessages() {
      return !isFinal && (retryAfterSeconds.isPresent() || !failure.mayBeDueToTheMessage());
    }
  }
}
