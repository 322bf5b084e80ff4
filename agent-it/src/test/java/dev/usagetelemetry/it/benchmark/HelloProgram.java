package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.cost.ShortRuns;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A program that is not a server, like many in an image. */
record HelloProgram(Path directory) implements Program {

  @Override
  public String title() {
    return "Hello world";
  }

  @Override
  public String id() {
    return "hello";
  }

  @Override
  public JavaCommand command(ComparedAgent attached) {
    return new JavaCommand(directory).example("WaitingProgram");
  }

  @Override
  public String saysWhenUp() {
    return "Hello, world";
  }

  @Override
  public Duration settlingTime() {
    return Duration.ofMillis(300);
  }

  /** Measures time with a program that ends, and memory with one that waits. */
  @Override
  public StartCost start(Place place, ComparedAgent attached) throws IOException {
    var waiting = Program.super.start(place, attached);
    var command = place.configure(new JavaCommand(directory).example("HelloWorld"), attached);
    // If a run takes seconds, noise hardly matters.
    var runs = attached.isHeavy() ? 1 : 5;
    var begin = System.nanoTime();
    var cpuMillis = ShortRuns.cpuMillis(command, runs);
    var millis = (System.nanoTime() - begin) / 1e6 / runs;
    return new StartCost(cpuMillis, millis, waiting.residentMb());
  }
}
