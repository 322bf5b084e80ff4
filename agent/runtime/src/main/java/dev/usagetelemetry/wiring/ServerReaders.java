package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.capture.Counts;
import dev.usagetelemetry.capture.Deployment;
import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.CountedPlaces;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.Detail;
import dev.usagetelemetry.report.Reporter;
import dev.usagetelemetry.report.Reporter.Embedded;
import dev.usagetelemetry.report.Reporter.Occasion;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Creates what reads one server and the products inside it. */
final class ServerReaders {

  private final AgentContext context;
  private final Server server;
  private final InstrumentedClasses classes;

  ServerReaders(AgentContext context, Server server) {
    this.context = context;
    this.server = server;
    this.classes = new InstrumentedClasses(context.instrumentation());
  }

  Reporter newReporter(Detail detail) throws IOException {
    var profile = context.profiles().get(server.profile());
    return new Reporter(
        profile,
        occasion -> forReport(profile, occasion),
        this::embedded,
        server::uptimeNanos,
        Clock.systemUTC(),
        detail,
        context.swallowed());
  }

  /** Fresh readings of the server. */
  Readings readings() throws IOException {
    return readings(context.profiles().get(server.profile()), false);
  }

  /**
   * Fresh readings of the server, by its profile.
   *
   * @param endsPeriod whether they go into a message, so that its counters begin again
   */
  Readings readings(Profile profile, boolean endsPeriod) {
    return readings(profile, endsPeriod, server.captured(), classes);
  }

  private Readings readings(
      Profile profile, boolean endsPeriod, CapturedObjects captured, JvmClasses visible) {
    return new Readings(
        profile.lets(),
        captured,
        Counts.read(
            server.counters(),
            profile.hooks(),
            server.nanosSinceFirstStart(),
            endsPeriod,
            new CountedPlaces(profile.hooks(), server, classes)::exist),
        type -> Modules.open(context.instrumentation(), type),
        visible);
  }

  private Readings forReport(Profile profile, Occasion occasion) {
    return markingDistributors(profile, readings(profile, occasion == Occasion.MESSAGE));
  }

  /** Whoever has written a profile or branded a jar for a product may also package it. */
  private Readings markingDistributors(Profile profile, Readings readings) {
    if (!context.profiles().customIds().contains(profile.id())
        && !context.settings().brandedFor().contains(profile.id())
        && profile.message().get("version") instanceof Field version) {
      readings.markDistributorsIn(version);
    }
    return readings;
  }

  private List<Readings> ofEachCopy(
      Profile profile, Occasion occasion, List<Deployment> deployments) {
    var endsPeriod = occasion == Occasion.MESSAGE;
    return deployments.isEmpty()
        ? List.of(forReport(profile, occasion))
        : deployments.stream()
            .map(each -> readings(profile, endsPeriod, each.captured(), each.classes()))
            .map(readings -> markingDistributors(profile, readings))
            .toList();
  }

  private List<Deployment> deployments() {
    return server.hasEverStarted()
        ? List.of()
        : Deployment.open(server.captured(), server.configurationHooks(), classes);
  }

  /**
   * The other products that run in this JVM, in the same order for each message. Leaves out those
   * that somebody has opted out of, and profiles that cannot be read any more.
   */
  private List<Embedded> embedded(Occasion occasion) {
    var embedded = new ArrayList<Embedded>();
    for (var other : new TreeMap<>(context.servers()).values()) {
      var readers = new ServerReaders(context, other);
      var deployments = readers.deployments();
      if (other != server && (other.isRunning() || !deployments.isEmpty())) {
        try {
          var profile = context.profiles().get(other.profile());
          if (isNeeded(profile, occasion)
              && !context
                  .consent()
                  .excludes(profile.header(), context.profiles().header(server.profile()))) {
            for (var readings : readers.ofEachCopy(profile, occasion, deployments)) {
              embedded.add(new Embedded(profile, readings, context.addsSections(profile.header())));
            }
          }
        } catch (IOException gone) {
          // Somebody has replaced the jar while we run.
        }
      }
    }
    return embedded;
  }

  /** Whether the server has any, or a component that may still start in it. */
  boolean haveDeprecatedFields() throws IOException {
    return hasMarks(context.profiles().get(server.profile()))
        || context.profiles().components().stream()
            .anyMatch(each -> isNeeded(each, Occasion.DEPRECATIONS));
  }

  private static boolean hasMarks(Profile profile) {
    return profile.hasField(field -> !field.deprecations().isEmpty());
  }

  private boolean isNeeded(Profile other, Occasion occasion) {
    return occasion == Occasion.DEPRECATIONS
        ? context.addsSections(other.header()) && hasMarks(other)
        : other.rank() != Profile.Rank.UNKNOWN;
  }
}
