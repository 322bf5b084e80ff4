package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Configurations;
import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.consent.ProductVariables;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.SwitchReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a product's own switch, and the configuration of its applications. It decides nothing. */
final class Switches {

  private static final Duration FOR_A_SWITCH = Duration.ofSeconds(2);

  /** A server may have many applications, each with many sources, and be busy with their starts. */
  private static final Duration FOR_CONFIGURATIONS = Duration.ofSeconds(10);

  private static final List<String> USUAL_NAMES =
      List.of("usage.telemetry.optout", "usage.telemetry.opt-out");

  private final AgentContext context;
  private final SwitchReader switches;
  private final SwitchReader configurations;
  private final Map<String, Profile> profiles = new HashMap<>();

  Switches(AgentContext context) {
    this.context = context;
    this.switches = new SwitchReader(FOR_A_SWITCH, context.swallowed());
    this.configurations = new SwitchReader(FOR_CONFIGURATIONS, context.swallowed());
  }

  /**
   * Whether the switch of a server says no.
   *
   * @throws ReadingFailed if that is unknown
   */
  boolean optsOut(Server server) {
    var profile = profileOf(server);
    var readings = new ServerReaders(context, server).readings(profile, false);
    return switches.read(profile.id() + ".optOut", () -> readings.holds(profile.optOut()));
  }

  private synchronized Profile profileOf(Server server) {
    var profile = profiles.get(server.profile());
    if (profile == null) {
      try {
        profile = context.profiles().get(server.profile());
      } catch (IOException theJarIsGone) {
        throw new IllegalStateException("the profile cannot be read", theJarIsGone);
      }
      profiles.put(server.profile(), profile);
    }
    return profile;
  }

  /**
   * The names and values with which the applications of a server spell one of these variables.
   *
   * @throws ReadingFailed if the configuration of one of them is unknown
   */
  List<Map.Entry<String, String>> configured(Server server, ProductVariables variables) {
    var all = server.configurations();
    var reader =
        new Configurations(
            variables.spellings(),
            USUAL_NAMES,
            type -> Modules.open(context.instrumentation(), type));
    return configurations.read(
        server.profile() + ".configuration",
        () -> {
          var values = new ArrayList<Map.Entry<String, String>>(0);
          for (var each : all) {
            values.addAll(reader.valuesIn(each));
          }
          return values;
        });
  }
}
