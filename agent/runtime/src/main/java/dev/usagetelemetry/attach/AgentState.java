package dev.usagetelemetry.attach;

import java.util.Arrays;
import java.util.Optional;

/**
 * The {@code state} in the agent's answer to a command such as {@code status}. Each constant's text
 * is part of the output of {@code --json}, and so never changes. The package {@code entry}, which
 * cannot use this enum, writes the first three texts itself.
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

  public static Optional<AgentState> of(String token) {
    return Arrays.stream(values()).filter(state -> state.token.equals(token)).findFirst();
  }
}
