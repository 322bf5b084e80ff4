package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.cost.KernelAccount;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A program that agents are attached to. */
interface Program {

  /** How long it runs after it is up: this agent's thread is done within a tenth of a second. */
  Duration SETTLING = Duration.ofMillis(400);

  /** Its name and version. */
  String title();

  /** Its name on the command line. */
  String id();

  JavaCommand command() throws IOException;

  /** The line that it prints when it is up. */
  String saysWhenUp();

  /** The jar of this agent that knows it. */
  default Path agent() {
    return Built.agent();
  }

  /** Starts it once, and returns the user and system time of its JVM, including the compilers. */
  default double cpuMillis(Place place, ComparedAgent attached) throws IOException {
    try (var process = place.command(this, attached).start()) {
      process.awaitOnConsole(saysWhenUp(), Duration.ofMillis(20));
      Wait.pause(SETTLING);
      return KernelAccount.of(process).cpuMillis();
    }
  }
}
