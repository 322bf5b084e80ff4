package dev.usagetelemetry.wiring;

import dev.usagetelemetry.framework.Configurations;
import dev.usagetelemetry.framework.UnreadApplications;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.recognize.Applications;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.report.ReadingRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Searches the configurations of a framework's applications for possible opt-outs. */
final class ApplicationSettings {

  /** Generous, since a server may have many applications, and be busy starting them. */
  private static final Duration TIMEOUT = AgentThread.timeoutOfSeconds(10);

  private static final List<String> USUAL_NAMES =
      List.of("usage.telemetry.optout", "usage.telemetry.opt-out", "usage.telemetry.enabled");

  private final AgentContext context;
  private final ReadingRunner reader;

  /** The applications that have not yet been searched, by product id and sought setting. */
  private final Map<String, UnreadApplications> unread = new HashMap<>();

  ApplicationSettings(AgentContext context) {
    this.context = context;
    this.reader = new ReadingRunner(TIMEOUT, TIMEOUT, context.swallowed());
  }

  /**
   * Returns the names and values of the matching properties, including those that earlier calls for
   * this subject found.
   *
   * @throws ReadingFailed if any application's configuration cannot be read
   */
  List<Map.Entry<String, String>> find(Server server, String subject, Predicate<String> isSought) {
    var applications =
        unread.computeIfAbsent(server.profile() + " " + subject, key -> new UnreadApplications());
    if (Applications.runsWithoutCapturedConfiguration(server)) {
      applications.addUncaptured();
    }
    var all = Applications.configurationsIn(server);
    var configurations =
        new Configurations(
            isSought, USUAL_NAMES, type -> Modules.open(context.instrumentation(), type));
    var newcomers = applications.track(all);
    return reader.readOne(
        server.profile() + ".configuration",
        () -> applications.readAll(all, newcomers, configurations::valuesIn));
  }
}
