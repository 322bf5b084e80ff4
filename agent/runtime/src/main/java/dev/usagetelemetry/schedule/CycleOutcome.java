package dev.usagetelemetry.schedule;

import java.util.Arrays;
import java.util.Optional;

/**
 * How the reporting cycle of one message ended.
 *
 * @param reason why the last attempt that may have left has failed, or else the last attempt, in a
 *     few words without host or file names; empty if sending did not fail
 * @param mayHaveLeft whether any attempt has begun to write the message to a connection
 */
public record CycleOutcome(Kind kind, String reason, boolean mayHaveLeft) {

  /** The start of the outcomes that say that a message has not left. */
  public static final String NOT_SENT = "not sent: ";

  /**
   * The outcome of a message. Never change the constants' texts: ledger files store them, and
   * {@code ledger send} decides by them.
   */
  public enum Kind {
    SENT("sent"),
    FAILED("failed"),
    /** An attempt has failed after the message may have left, and then consent has ended. */
    ABANDONED("abandoned"),
    STOPPED("not sent: the server stopped"),
    /**
     * The startup notice about telemetry or the message itself could not be shown to the operator.
     */
    NOT_SHOWN("not sent: it could not be shown"),
    OPTED_OUT("not sent: opted out"),
    NOT_OPTED_IN("not sent: not opted in"),
    /** The end date in the setting {@code until} has come. */
    OVER("not sent: the collection is over"),
    FORBIDDEN("not sent: forbidden by policy"),
    NO_ENDPOINT("not sent: no endpoint");

    private final String token;

    Kind(String token) {
      this.token = token;
    }
  }

  public CycleOutcome(Kind kind) {
    this(kind, "", kind == Kind.SENT);
  }

  /**
   * Returns the outcome if the retries after this failure end early. A message that may have left
   * never gets a text that begins with "not sent".
   */
  CycleOutcome endedBy(Kind end) {
    if (!mayHaveLeft) {
      return new CycleOutcome(end);
    }
    return end == Kind.STOPPED
        ? this
        : new CycleOutcome(
            Kind.ABANDONED, reason + ", then " + end.token.replace(NOT_SENT, ""), true);
  }

  /** Parses the kind of an outcome that a ledger file has stored; empty if the text is unknown. */
  public static Optional<Kind> kindOf(String stored) {
    return Arrays.stream(Kind.values())
        .filter(kind -> stored.equals(kind.token) || stored.startsWith(kind.token + ": "))
        .findFirst();
  }

  /**
   * Returns the outcome as a ledger file stores it, such as {@code sent} or {@code failed: status
   * 500}.
   */
  @Override
  public String toString() {
    return reason.isEmpty() ? kind.token : kind.token + ": " + reason;
  }
}
