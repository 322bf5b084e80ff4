package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.IdLifetime;
import dev.usagetelemetry.model.PseudonymKeys;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.SwitchReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Reads a server's {@code pseudonymKey} apart from a message, so that the disclosure is true. */
final class KeyReader {
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private final AgentContext context;
  private final Server server;
  private final SwitchReader reader;

  KeyReader(AgentContext context, Server server) {
    this.context = context;
    this.server = server;
    this.reader = new SwitchReader(DEADLINE, context.swallowed());
  }

  /** How long ids last with the key that the server has now. */
  IdLifetime lifetime() {
    try {
      var profile = context.profiles().forSwitch(server.profile());
      if (profile.pseudonymKey().isEmpty()) {
        return IdLifetime.PROCESS;
      }
      var readings = new ServerReaders(context, server).readings(profile, false);
      return reader.read("pseudonymKey", new Reading(readings, profile.pseudonymKey()));
    } catch (IOException | ReadingFailed unknown) {
      return IdLifetime.KEY_ABSENT;
    }
  }

  private static final class Reading implements Callable<IdLifetime> {
    private final Readings readings;
    private final List<Expr> key;

    Reading(Readings readings, List<Expr> key) {
      this.readings = readings;
      this.key = key;
    }

    @Override
    public IdLifetime call() {
      return PseudonymKeys.lifetimeWith(readings.text(key));
    }
  }
}
