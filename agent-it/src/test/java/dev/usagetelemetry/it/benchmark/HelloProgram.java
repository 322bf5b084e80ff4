package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.cost.ShortRuns;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A program that is not a server, like many in an image. */
record HelloProgram(Path classes) implements Program {

  static HelloProgram on(Place place, Path directory) throws IOException {
    return new HelloProgram(
        ClientSources.compile(place.jdk(), ".", "benchmark/Hello.java", directory));
  }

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
    return ending().argument("wait");
  }

  private JavaCommand ending() {
    return new JavaCommand(classes).main(classes.toString(), "Hello");
  }

  @Override
  public String saysWhenUp() {
    return "Hello, world";
  }

  @Override
  public Duration settlingTime() {
    return Duration.ZERO;
  }

  /** Measures time with a program that ends, and memory with one that waits. */
  @Override
  public StartCost start(Place place, ComparedAgent attached) throws IOException {
    var waiting = Program.super.start(place, attached);
    // If a run takes seconds, noise hardly matters.
    var runs = attached.isHeavy() ? 1 : 5;
    var begin = System.nanoTime();
    var cpuMillis = ShortRuns.cpuMillis(place.configure(ending(), attached), runs);
    var millis = (System.nanoTime() - begin) / 1e6 / runs;
    return new StartCost(cpuMillis, millis, waiting.residentMb());
  }
}
