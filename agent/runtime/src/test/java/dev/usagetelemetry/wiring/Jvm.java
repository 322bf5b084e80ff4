package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A simulated JVM with everything that can configure an agent. */
final class Jvm {

  /** The built-in profiles, read once for all tests. */
  private static final Profiles PROFILES = builtIn();

  private static Profiles builtIn() {
    try {
      return Profiles.read(List.of());
    } catch (BadSetting | IOException impossible) {
      throw new AssertionError(impossible);
    }
  }

  final FakeProcess process = new FakeProcess();
  final Map<String, String> brand = new HashMap<>();

  /** Arguments of other copies of the agent. */
  final List<String> others = new ArrayList<>();

  String arguments = "";

  /** The agent right after the server has started. */
  AgentContext agent() throws BadSetting, IOException {
    return agent(PROFILES);
  }

  /** The same with a file or a folder of the operator's profiles. */
  AgentContext agentWith(Path profile) throws BadSetting, IOException {
    return agent(Profiles.read(List.of(profile.toFile())));
  }

  private AgentContext agent(Profiles profiles) throws BadSetting {
    var settings = Settings.read(arguments, process, brand);
    var told = new ArrayList<>(others);
    told.add(arguments);
    return new AgentContext(
        settings,
        profiles,
        instrumentationWithoutClasses(),
        process,
        told,
        SwallowedErrors.discarding());
  }

  /** The disclosure after the start of a product. */
  String disclosure(String profile) throws BadSetting, IOException {
    var agent = agent();
    return disclosure(agent, agent.consentFor(agent.profiles().header(profile)), profile);
  }

  /** All fields that a product may send. */
  FieldSet fields(String profile) throws BadSetting, IOException {
    return new ProductFields(agent(), profile).all();
  }

  /** The disclosure for a decision. */
  static String disclosure(AgentContext agent, Consent consent, String profile) throws IOException {
    var identity = Identity.of(agent.profiles().header(profile), agent.settings());
    var ids =
        new ServerReporter(agent, new Server(profile), agent.profiles().header(profile)).ids();
    return Disclosure.text(identity, ids, consent);
  }

  private static Instrumentation instrumentationWithoutClasses() {
    return (Instrumentation)
        Proxy.newProxyInstance(
            Jvm.class.getClassLoader(),
            new Class<?>[] {Instrumentation.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("getAllLoadedClasses")) {
                return new Class<?>[0];
              }
              throw new AssertionError(method);
            });
  }

  /** Sets a variable, unless the value is null. */
  void variable(String name, @Nullable String value) {
    if (value != null) {
      process.variables.put(name, value);
    }
  }
}
