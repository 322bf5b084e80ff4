package dev.usagetelemetry.transmit;

import dev.usagetelemetry.notice.Notices;
import java.util.Optional;
import java.util.OptionalLong;

/** The outcome of one attempt to send. */
public sealed interface Outcome {

  /**
   * The endpoint answered with a 2xx status.
   *
   * @param notices empty if nobody has asked for them, or if the answer has none
   */
  record Delivered(Optional<Notices> notices) implements Outcome {

    /** Without notices. */
    public Delivered() {
      this(Optional.empty());
    }
  }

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
