package dev.usagetelemetry.wiring;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.logging.BriefThreadLog;
import dev.usagetelemetry.logging.LogRoute;
import dev.usagetelemetry.logging.ServerLog;
import dev.usagetelemetry.logging.StandardError;
import dev.usagetelemetry.logging.TelemetryLog;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.LogDeclaration;
import java.io.PrintStream;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Creates a server's log from the logging frameworks that its profile names, or from all if it
 * names none.
 */
final class Logs {

  private final Instrumentation instrumentation;
  private final ConsoleMode console;
  private final Reporting reporting;
  private final SwallowedErrors swallowed;

  /**
   * Looks for no framework yet.
   *
   * @param reporting reads the server, in case it provides its own logger
   */
  Logs(
      Instrumentation instrumentation,
      ConsoleMode console,
      Reporting reporting,
      SwallowedErrors swallowed) {
    this.instrumentation = instrumentation;
    this.console = console;
    this.reporting = reporting;
    this.swallowed = swallowed;
  }

  /**
   * The log of the server that a profile has recognized.
   *
   * @param loader of the server's classes, null for the boot loader
   */
  TelemetryLog of(Head head, @Nullable ClassLoader loader) {
    // To see whether System.err still leads to standard error.
    Modules.open(instrumentation, PrintStream.class);
    var order = new ArrayList<LogRoute>();
    for (var declaration : head.log()) {
      order.add(logging(declaration));
    }
    var serverLog =
        new ServerLog(
            loader == null ? ClassLoader.getSystemClassLoader() : loader,
            order.isEmpty() ? LogRoute.all() : order,
            new InstrumentedClasses(instrumentation),
            swallowed);
    return new TelemetryLog(
        new BriefThreadLog(serverLog),
        new BriefThreadLog(new StandardError()),
        console,
        head.logReachesConsole());
  }

  private LogRoute logging(LogDeclaration declaration) {
    if (declaration instanceof LogDeclaration.Framework framework) {
      return LogRoute.through(framework.name(), framework.relocatedPackage());
    }
    return new ProfilesLogger(reporting, ((LogDeclaration.Logger) declaration).path());
  }
}
