package dev.usagetelemetry.schedule;

import java.util.Arrays;
import java.util.Optional;

/**
 * How the cycle of one message ended.
 *
 * @param reason why it failed, in a few words without names; empty if it did not fail
 */
public record CycleOutcome(Kind kind, String reason) {

  /**
   * The outcome of the message. Its token is a stored format, although it reads like English:
   * ledgers have it, and {@code ledger send} decides by it. Never change one.
   */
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

    private final String token;

    Kind(String token) {
      this.token = token;
    }
  }

  /** An outcome that needs no reason. */
  public CycleOutcome(Kind kind) {
    this(kind, "");
  }

  /** The kind of an outcome that a ledger has stored; empty if it is none of ours. */
  public static Optional<Kind> kindOf(String stored) {
    return Arrays.stream(Kind.values())
        .filter(kind -> stored.equals(kind.token) || stored.startsWith(kind.token + ": "))
        .findFirst();
  }

  /**
   * As a ledger stores it: the token, and a reason for people, such as {@code failed: status 500}.
   */
  @Override
  public String toString() {
    return reason.isEmpty() ? kind.token : kind.token + ": " + reason;
  }
}
