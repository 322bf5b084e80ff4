package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.cost.ShortRuns;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;

/** A program that is not a server, like many in an image. */
record HelloProgram(Path classes) implements Program {

  static HelloProgram on(Place place, Path directory) throws IOException {
    return new HelloProgram(
        ClientSources.compile(place.jdk(), ".", "benchmark/Hello.java", directory));
  }

  @Override
  public String title() {
    return "hello world";
  }

  @Override
  public String id() {
    return "hello";
  }

  @Override
  public JavaCommand command() {
    return new JavaCommand(classes).main(classes.toString(), "Hello");
  }

  @Override
  public String saysWhenUp() {
    return "Hello, world";
  }

  /** It ends by itself, and too soon for the kernel's steps of 10 ms. */
  @Override
  public double cpuMillis(Place place, ComparedAgent attached) throws IOException {
    return ShortRuns.cpuMillis(place.command(this, attached), 5);
  }
}
