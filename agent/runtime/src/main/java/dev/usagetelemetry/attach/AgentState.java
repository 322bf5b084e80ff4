package dev.usagetelemetry.attach;

import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.wiring.TelemetryStatus;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

  /**
   * Returns the state of an agent that is awake.
   *
   * @param server the server that reports, or else the best one that was seen
   * @param status null until a server reports
   */
  static AgentState of(@Nullable Server server, @Nullable TelemetryStatus status) {
    if (server == null) {
      return DORMANT;
    } else if (status != null) {
      return STARTED;
    }
    return server.hasEverStarted() ? WAITING : SEEN;
  }

  public static Optional<AgentState> of(String token) {
    return Arrays.stream(values()).filter(state -> state.token.equals(token)).findFirst();
  }
}
