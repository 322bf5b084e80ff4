package dev.usagetelemetry.ledger;

import dev.usagetelemetry.schedule.CycleOutcome;
import java.util.Arrays;
import java.util.Optional;

/**
 * How far a message has come, from least to most. Never change the constants' texts: ledger files
 * store them.
 */
public enum DeliveryStatus {
  NEVER_LEFT("never left"),
  /** The message has left or may have left, but no endpoint has confirmed it. */
  POSSIBLY_LEFT("possibly left"),
  DELIVERED("delivered");

  private final String token;

  DeliveryStatus(String token) {
    this.token = token;
  }

  public static DeliveryStatus of(CycleOutcome outcome) {
    if (outcome.kind() == CycleOutcome.Kind.SENT) {
      return DELIVERED;
    }
    return outcome.mayHaveLeft() ? POSSIBLY_LEFT : NEVER_LEFT;
  }

  /** Parses a stored status; empty if the text is unknown. */
  public static Optional<DeliveryStatus> parse(String stored) {
    return Arrays.stream(values()).filter(each -> each.token.equals(stored)).findFirst();
  }

  @Override
  public String toString() {
    return token;
  }
}
