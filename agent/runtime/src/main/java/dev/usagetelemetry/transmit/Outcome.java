package dev.usagetelemetry.transmit;

import dev.usagetelemetry.notice.Notices;
import java.util.Optional;
import java.util.OptionalLong;

public sealed interface Outcome {

  /**
   * The endpoint has accepted the request with a 2xx status.
   *
   * @param notices the advisories and support dates in the response; empty if it has none or none
   *     were requested
   * @param isUnread whether the response to a {@link NoticeRequest} could not be read, so that it
   *     is unknown whether the endpoint has notices
   */
  record Delivered(Optional<Notices> notices, boolean isUnread) implements Outcome {

    public Delivered() {
      this(Optional.empty(), false);
    }
  }

  /**
   * The attempt to send has failed.
   *
   * @param retryAfterSeconds the endpoint's {@code Retry-After} plus a random delay; empty if it
   *     sent none
   * @param isFinal whether the same message should not be tried again
   * @param mayHaveLeft false only if no byte of the request was written
   */
  record Failed(
      Failure failure, OptionalLong retryAfterSeconds, boolean isFinal, boolean mayHaveLeft)
      implements Outcome {
    /** Creates a temporary failure without a response. */
    public Failed(Failure failure, boolean mayHaveLeft) {
      this(failure, OptionalLong.empty(), false, mayHaveLeft);
    }

    /** Creates the failure for a response that does not accept the request. */
    public Failed(Failure failure, OptionalLong retryAfterSeconds, boolean isFinal) {
      this(failure, retryAfterSeconds, isFinal, true);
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
