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
 * The answer of an agent that has seen no server. It reads the settings for this, so that the
 * command line recommends none that is set already and names those that came too late, but it
 * starts nothing.
 */
public final class DormantAnswer implements BiFunction<String, Map<String, String>, String> {

  /** In an answer if the JVM would count once it listens. */
  public static final String UNKNOWN_SERVERS = "unknownServers";

  /** The entry calls this by reflection. */
  public DormantAnswer() {}

  /**
   * The answer as JSON.
   *
   * @param arguments of the agent
   * @param properties the agent's system properties, as they were in premain
   */
  @Override
  public String apply(String arguments, Map<String, String> properties) {
    var text = new StringWriter();
    try (var answer = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
      answer.writeStartObject().writeStringProperty("state", AgentState.DORMANT.token());
      try {
        var inPremain = new ProcessValues.OfThisProcess(properties);
        write(Settings.read(arguments, inPremain, Brand.read()), answer);
      } catch (BadSetting reportedOnceAServerIsSeen) {
        // The state is all that is known.
      }
      answer.writeEndObject();
    }
    return text.toString();
  }

  private static void write(Settings settings, JsonGenerator answer) {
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
