package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Configurations;
import dev.usagetelemetry.capture.OwedAnswers;
import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.Applications;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.SwitchReader;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Reads a product's own switch, and the configuration of its applications. It decides nothing. */
final class Switches {

  private static final Duration FOR_A_SWITCH = Duration.ofSeconds(2);

  /** A server may have many applications, each with many sources, and be busy with their starts. */
  private static final Duration FOR_CONFIGURATIONS = Duration.ofSeconds(10);

  private static final List<String> USUAL_NAMES =
      List.of("usage.telemetry.optout", "usage.telemetry.opt-out", "usage.telemetry.enabled");

  private final AgentContext context;
  private final SwitchReader switches;
  private final SwitchReader configurations;
  private final Map<String, Profile> profiles = new HashMap<>();

  /** By product, once its switch has answered or was asked while the product ran. */
  private final Map<String, Boolean> hasAnswered = new HashMap<>();

  /** The readers fill it, since a no counts even if it comes after the deadline. */
  private final Set<String> haveSaidNo = ConcurrentHashMap.newKeySet();

  /** By product and subject. */
  private final Map<String, OwedAnswers> owed = new HashMap<>();

  Switches(AgentContext context) {
    this.context = context;
    this.switches = new SwitchReader(FOR_A_SWITCH, context.swallowed());
    this.configurations = new SwitchReader(FOR_CONFIGURATIONS, context.swallowed());
  }

  /**
   * Whether the switch of a product says no.
   *
   * @throws ReadingFailed if that is unknown
   */
  synchronized boolean optsOut(String product) {
    var server = serverOf(product);
    if (server.isRunning()) {
      hasAnswered.putIfAbsent(product, false);
    }
    var answer = switchOf(server);
    hasAnswered.put(product, true);
    return answer;
  }

  synchronized boolean owesAnswer(String product) {
    return !hasAnswered.getOrDefault(product, true);
  }

  private boolean switchOf(Server server) {
    var profile = profileOf(server);
    var readings = new ServerReaders(context, server).readings(profile, false);
    var condition = profile.optOut();
    Callable<Boolean> reading =
        () -> {
          if (readings.holds(condition)) {
            haveSaidNo.add(profile.id());
          }
          return haveSaidNo.contains(profile.id());
        };
    if (haveSaidNo.contains(profile.id()) || switches.read(profile.id() + ".optOut", reading)) {
      return true;
    } else if (!server.isRunning() && readings.lackAllCaptures(condition)) {
      // "options exists and options.quiet" is false, too, before there are any options.
      throw new ReadingFailed("has no value");
    }
    return false;
  }

  private Server serverOf(String product) {
    var server = context.servers().get(product);
    if (server == null) {
      throw new ReadingFailed("its profile knows no class of this version");
    }
    return server;
  }

  private Profile profileOf(Server server) {
    var profile = profiles.get(server.profile());
    if (profile == null) {
      try {
        profile = context.profiles().forSwitch(server.profile());
      } catch (IOException unreadableJar) {
        throw new IllegalStateException("the profile cannot be read", unreadableJar);
      }
      profiles.put(server.profile(), profile);
    }
    return profile;
  }

  /**
   * The values that the applications of a product have for some names.
   *
   * @throws ReadingFailed if the configuration of one of them is unknown
   */
  synchronized List<Map.Entry<String, String>> configured(
      String product, String subject, Predicate<String> isSought) {
    var server = serverOf(product);
    var answers = owed.get(product + " " + subject);
    if (answers == null) {
      answers = new OwedAnswers();
      owed.put(product + " " + subject, answers);
    }
    if (Applications.runsUnseen(server)) {
      answers.expectFromUnseen();
    }
    return ask(server, answers, isSought);
  }

  private List<Map.Entry<String, String>> ask(
      Server server, OwedAnswers answers, Predicate<String> isSought) {
    var all = Applications.configurationsIn(server);
    var reader =
        new Configurations(
            isSought, USUAL_NAMES, type -> Modules.open(context.instrumentation(), type));
    var newcomers = answers.expectFrom(all);
    return configurations.read(
        server.profile() + ".configuration", () -> answers.ask(all, newcomers, reader::valuesIn));
  }
}
