package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.cost.KernelAccount;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.time.Duration;

/** A program that agents are attached to. */
interface Program {

  /** How long it runs after it is up, since agents are still busy right after the start. */
  default Duration settlingTime() {
    return Duration.ofSeconds(1);
  }

  /** Its name and version. */
  String title();

  /** Its name on the command line. */
  String id();

  /**
   * A command whose process runs until it is killed.
   *
   * @param attached each has its own files and ports, so that they can run side by side
   */
  JavaCommand command(ComparedAgent attached) throws IOException;

  /** The line that it prints when it is up. */
  String saysWhenUp();

  /** Starts it once, measures it and ends it. */
  default StartCost start(Place place, ComparedAgent attached) throws IOException {
    var command = place.command(this, attached);
    var begin = System.nanoTime();
    try (var process = command.start()) {
      process.awaitOnConsole(saysWhenUp(), Duration.ofMillis(5));
      var up = System.nanoTime() - begin;
      Wait.pause(settlingTime());
      var account = KernelAccount.of(process);
      return new StartCost(account.cpuMillis(), up / 1e6, account.residentMb());
    }
  }
}
