package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.NamedServer;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.Detail;
import dev.usagetelemetry.report.Reporter;
import dev.usagetelemetry.report.Reporter.Inside;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Creates what reads one server and the products inside it. A start does not load this class. */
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
        () -> readings(server, profile),
        this::inside,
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
    return readings(server, context.profiles().get(server.profile()));
  }

  private Readings readings(Server of, Profile profile) {
    var instrumentation = context.instrumentation();
    return new Readings(
        profile.lets(),
        of.captured(),
        type -> Modules.open(instrumentation, type),
        new InstrumentedClasses(instrumentation));
  }

  /**
   * The other products that run in this JVM, in the same order for each message. Leaves out
   * components that somebody has opted out of, and profiles that cannot be read any more.
   */
  private List<Inside> inside() {
    var inside = new ArrayList<Inside>();
    for (var other : new TreeMap<>(context.servers()).values()) {
      if (other != server && other.isRunning() && !other.profile().equals(NamedServer.ID)) {
        try {
          var profile = context.profiles().get(other.profile());
          if (profile.rank() != Profile.Rank.COMPONENT
              || !context.consent().excludes(profile.head())) {
            inside.add(new Inside(profile, readings(other, profile)));
          }
        } catch (IOException gone) {
          // Somebody has replaced the jar while we run.
        }
      }
    }
    return inside;
  }
}
