package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Counts;
import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.capture.SpringContexts;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Field;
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

  ServerReaders(AgentContext context, Server server) {
    this.context = context;
    this.server = server;
  }

  Reporter newReporter() throws IOException {
    var profile = context.profiles().get(server.profile());
    var settings = context.settings();
    return new Reporter(
        profile,
        occasion -> forReport(profile, occasion),
        this::embedded,
        server::uptimeNanos,
        Clock.systemUTC(),
        new Detail(
            settings.precision(),
            settings.ids(),
            settings.rotation().orElse(""),
            settings.hasReceipt()),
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
    var instrumentation = context.instrumentation();
    var classes = new InstrumentedClasses(instrumentation);
    return new Readings(
        profile.lets(),
        server.captured(),
        Counts.read(
            server.counters(),
            profile.hooks(),
            server.nanosSinceFirstStart(),
            endsPeriod,
            new CountedPlaces(profile.hooks(), server, classes)::exist),
        type -> Modules.open(instrumentation, type),
        classes);
  }

  /** Whoever has written a profile or branded a jar for a product may also package it. */
  private Readings forReport(Profile profile, Occasion occasion) {
    var readings = readings(profile, occasion == Occasion.MESSAGE);
    if (!context.profiles().customIds().contains(profile.id())
        && !context.settings().brandedFor().contains(profile.id())
        && profile.message().get("version") instanceof Field version) {
      readings.markDistributorsIn(version);
    }
    return readings;
  }

  /**
   * An application in somebody else's server never starts as a server, but its context is open. Of
   * several, readings reach only the last one, whose class loader must still be in use.
   */
  private static boolean isDeployed(Server framework) {
    var captured = framework.captured();
    for (var hook : framework.configurationHooks()) {
      for (var each : captured.all(hook.slot())) {
        if (each.getClass().getClassLoader() == captured.loader() && SpringContexts.isOpen(each)) {
          return !framework.hasEverStarted();
        }
      }
    }
    return false;
  }

  /**
   * The other products that run in this JVM, in the same order for each message. Leaves out those
   * that somebody has opted out of, and profiles that cannot be read any more.
   */
  private List<Embedded> embedded(Occasion occasion) {
    var embedded = new ArrayList<Embedded>();
    for (var other : new TreeMap<>(context.servers()).values()) {
      if (other != server && (other.isRunning() || isDeployed(other))) {
        try {
          var profile = context.profiles().get(other.profile());
          if (isNeeded(profile, occasion)
              && !context
                  .consent()
                  .excludes(profile.header(), context.profiles().header(server.profile()))) {
            var readers = new ServerReaders(context, other);
            var readings = readers.forReport(profile, occasion);
            embedded.add(new Embedded(profile, readings, context.addsSections(profile)));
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
        ? context.addsSections(other) && hasMarks(other)
        : other.rank() != Profile.Rank.UNKNOWN;
  }
}
