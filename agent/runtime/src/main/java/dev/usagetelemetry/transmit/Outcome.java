package dev.usagetelemetry.transmit;

import dev.usagetelemetry.notice.Notices;
import java.util.Optional;
import java.util.OptionalLong;

public sealed interface Outcome {

  /**
   * The endpoint answered with a 2xx status.
   *
   * @param notices the advisories and support dates in the answer; empty if it has none or none
   *     were requested
   */
  record Delivered(Optional<Notices> notices) implements Outcome {

    public Delivered() {
      this(Optional.empty());
    }
  }

  /**
   * The attempt failed.
   *
   * @param retryAfterSeconds how long the endpoint asked the agent to wait, if it did
   * @param isFinal whether a retry with the same message would fail again
   */
  record Failed(Failure failure, OptionalLong retryAfterSeconds, boolean isFinal)
      implements Outcome {
    public Failed(Failure failure) {
      this(failure, OptionalLong.empty(), false);
    }

    public String reason() {
      return failure.toString();
    }

    /**
     * Returns whether sending other messages now is pointless too: this failure is temporary, and
     * the endpoint asked for a pause or the message cannot have caused it.
     */
    public boolean concernsAllMessages() {
      return !isFinal && (retryAfterSeconds.isPresent() || !failure.mayBeDueToTheMessage());
    }
  }
}
