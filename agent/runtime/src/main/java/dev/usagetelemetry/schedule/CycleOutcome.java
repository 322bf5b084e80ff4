package dev.usagetelemetry.schedule;

/**
 * How the cycle of one message ended.
 *
 * @param reason why it failed, in a few words without names; empty if it did not fail
 */
public record CycleOutcome(Kind kind, String reason) {

  /** The outcome of the message. */
  public enum Kind {
    /** The endpoint accepted the message. */
    SENT("sent"),
    /** All attempts failed. */
    FAILED("failed"),
    /** The server stopped before it could be sent. */
    STOPPED("not sent: the server stopped"),
    /** The disclosure or the message could not be shown, in a log or on standard error. */
    NOT_SHOWN("not sent: it could not be shown"),
    /** Somebody has opted out. */
    OPTED_OUT("not sent: opted out"),
    /** An opt-in is required, and nobody has clearly said yes. */
    NOT_OPTED_IN("not sent: not opted in"),
    /** The collection has reached its end date. */
    OVER("not sent: the collection is over"),
    /** The organization's policy forbids sending. */
    FORBIDDEN("not sent: forbidden by policy"),
    /** No endpoint is set. */
    NO_ENDPOINT("not sent: no endpoint");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** An outcome that needs no reason. */
  public CycleOutcome(Kind kind) {
    this(kind, "");
  }

  /** In words, such as {@code failed: status 500}. */
  @Override
  public String toString() {
    return reason.isEmpty() ? kind.words : kind.words + ": " + reason;
  }
}
