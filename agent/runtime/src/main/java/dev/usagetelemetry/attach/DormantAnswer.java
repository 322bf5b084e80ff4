package dev.usagetelemetry.attach;

import dev.usagetelemetry.consent.ConsentState;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Answers the command line for an agent that has seen no server, without starting the agent. It
 * reads the settings, so that the command line recommends none that is already set, and can name
 * those that are invalid or ignored.
 */
public final class DormantAnswer implements BiFunction<String, Map<String, String>, String> {

  /**
   * The JSON key that tells the command line that this JVM would report once it listens on a port,
   * even without a profile.
   */
  public static final String UNKNOWN_SERVERS = "unknownServers";

  /** Called by reflection from {@code entry.Question}. */
  public DormantAnswer() {}

  /**
   * Returns the JSON answer to the command line for an agent that has seen no server.
   *
   * @param arguments the agent's arguments
   * @param properties the agent's system properties, as they were in premain
   */
  @Override
  public String apply(String arguments, Map<String, String> properties) {
    var text = new StringWriter();
    try (var answer = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
      answer.writeStartObject();
      try {
        var inPremain = new ProcessValues.OfThisProcess(properties);
        write(Settings.read(arguments, inPremain, Brand.read()), answer);
      } catch (BadSetting invalid) {
        answer.writeStringProperty("state", AgentState.OFF.token());
        answer.writeStringProperty("why", invalid.getMessage());
      }
      answer.writeEndObject();
    }
    return text.toString();
  }

  private static void write(Settings settings, JsonGenerator answer) {
    answer.writeStringProperty("state", AgentState.DORMANT.token());
    if (countsAnyServer(settings)) {
      answer.writeBooleanProperty(UNKNOWN_SERVERS, true);
    }
    var now = new ConsentState(settings, ProcessValues.ofThisProcess(), List.of(), List::of);
    Answers.writeIgnored(now.ignoredSettings(), answer);
  }

  static boolean countsAnyServer(Settings settings) {
    return settings.countsUnknownServers()
        || (settings.product().isPresent() && settings.brandedFor().isEmpty());
  }
}
