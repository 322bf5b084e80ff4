package dev.usagetelemetry.transmit;

import dev.usagetelemetry.notice.Notices;
import java.util.Optional;
import java.util.OptionalLong;

public sealed interface Outcome {

  /**
   * The endpoint answered with a 2xx status.
   *
   * @param notices empty if nobody has asked for them, or if the answer has none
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

    /** Returns whether any other message would fail now, too. */
    public boolean concernsAllMessages() {
      return !isFinal && (retryAfterSeconds.isPresent() || !failure.mayBeDueToTheMessage());
    }
  }
}
