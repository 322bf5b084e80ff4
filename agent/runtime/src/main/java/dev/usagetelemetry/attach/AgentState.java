package dev.usagetelemetry.attach;

import java.util.Arrays;
import java.util.Optional;

/**
 * The {@code state} in the agent's answer to a command such as {@code status}. The texts are part
 * of the {@code --json} output and must not change. The package {@code entry} cannot use this enum,
 * and repeats the first three.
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
