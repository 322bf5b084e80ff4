package dev.usagetelemetry.attach;

import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.util.function.UnaryOperator;

/**
 * The answer of an agent that has seen no server. It reads the settings for this, so that the
 * command line recommends none that is set already, but it starts nothing.
 */
public final class DormantAnswer implements UnaryOperator<String> {

  /** In an answer if the JVM would count once it listens. */
  public static final String UNKNOWN_SERVERS = "unknownServers";

  /** The entry calls this by reflection. */
  public DormantAnswer() {}

  /** The answer as JSON, for the agent's arguments. */
  @Override
  public String apply(String arguments) {
    var more = countsAnyServerWith(arguments) ? ", \"" + UNKNOWN_SERVERS + "\": true" : "";
    return "{\"state\": \"" + AgentState.DORMANT.token() + "\"" + more + "}";
  }

  private static boolean countsAnyServerWith(String arguments) {
    try {
      return countsAnyServer(Settings.read(arguments, ProcessValues.ofThisProcess(), Brand.read()));
    } catch (BadSetting reportedOnceAServerIsSeen) {
      return false;
    }
  }

  static boolean countsAnyServer(Settings settings) {
    return settings.countsUnknownServers()
        || (settings.product().isPresent() && settings.brandedFor().isEmpty());
  }
}
