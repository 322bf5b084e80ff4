package dev.usagetelemetry.consent;

import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decisions as they follow from what an operator of Kafka has set. */
public final class Decisions {

  public static final String VARIABLE = "KAFKA_TELEMETRY_OPTOUT";

  private Decisions() {}

  /** Nobody has opted out of sending to this URL. */
  public static Consent.Granted grantedTo(String url) {
    return (Consent.Granted) of(Map.of("USAGE_TELEMETRY_ENDPOINT", url), "");
  }

  /** The decision with these variables, system properties aside. */
  public static Consent of(Map<String, String> variables, String arguments) {
    var process = new FakeProcess();
    process.variables.putAll(variables);
    return of(process, arguments);
  }

  /** The same in a process. */
  public static Consent of(FakeProcess process, String arguments) {
    try {
      var settings = Settings.read(arguments, process, Map.of());
      return new ConsentState(settings, process, List.of(), List::of)
          .decideForRecorded("kafka", Set.of(VARIABLE), () -> "");
    } catch (BadSetting unusable) {
      throw new AssertionError(unusable);
    }
  }

  /** The decision under a policy. */
  public static Consent under(String policy, Map<String, String> variables) throws IOException {
    var file = Files.createTempFile("policy", ".properties");
    try {
      Files.writeString(file, policy);
      var process = new FakeProcess();
      process.variables.putAll(variables);
      process.variables.put("USAGE_TELEMETRY_POLICY", file.toString());
      return of(process, "endpoint=https://telemetry.example.org/");
    } finally {
      Files.delete(file);
    }
  }
}
