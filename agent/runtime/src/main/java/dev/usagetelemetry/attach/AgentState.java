package dev.usagetelemetry.attach;

import java.util.Arrays;
import java.util.Optional;

/**
 * The {@code state} in an answer. Its token is part of the output of {@code --json}, and so never
 * changes. The package {@code entry}, which can use no other, writes the first three itself.
 */
public enum AgentState {
  NO_AGENT("no agent"),
  OFF("off"),
  DORMANT("dormant"),
  SEEN("seen"),
  WAITING("waiting"),
  STARTED("started");

  private final String token;

  AgentState(String token) {
    this.token = token;
  }

  public String token() {
    return token;
  }

  /** The state with this token; empty if there is none. */
  public static Optional<AgentState> of(String token) {
    return Arrays.stream(values()).filter(state -> state.token.equals(token)).findFirst();
  }
}
