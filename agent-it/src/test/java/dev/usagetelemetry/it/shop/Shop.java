package dev.usagetelemetry.it.shop;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The shop in one version of one framework, in one shape. */
public abstract sealed class Shop permits SpringBootShop, QuarkusShop, MicronautShop {

  /** What each shop prints when it has started. */
  public static final String OPEN = "The shop is open";

  final String version;
  final Shape shape;
  private Path brandedJar;

  Shop(String version, Shape shape) {
    this.version = version;
    this.shape = shape;
  }

  /** The framework, in the words of its variable. */
  abstract String framework();

  abstract List<Source> sources();

  /** Fetches its libraries, and compiles it into a folder. */
  abstract void compile(Path classes) throws IOException;

  /**
   * Builds it, once.
   *
   * @param directory that lasts while it is used
   */
  public void build(Path directory) throws IOException {
    compile(directory.resolve("classes"));
    if (shape == Shape.WORKER) {
      brandedJar = directory.resolve("telemetry.jar");
      AgentTool.in(directory).succeed("brand %s --profile %s", brandedJar, engineProfile());
    }
  }

  /** Writes the files of a setup, and starts the built shop with them. */
  abstract JavaCommand launch(Setup setup, Path directory) throws IOException;

  /** Starts the built shop, without an agent. */
  public JavaCommand command(Setup setup, Path directory) throws IOException {
    var command = launch(setup, directory);
    setup.variables.forEach(command::variable);
    return command;
  }

  /** The same with the agent: a vendor's jar for the engine of a worker, else the stock one. */
  public JavaCommand withAgent(Setup setup, Path directory, String settings) throws IOException {
    var command = command(setup, directory);
    return shape == Shape.WORKER
        ? command.option("-Dshop.worker=true").agent(brandedJar, settings)
        : command.agent(settings);
  }

  /** It reads a field and a getter of a proxy, and a field of a bean whose class is generated. */
  public static Path engineProfile() {
    return Resource.file("/shop/engine.json");
  }

  @Override
  public String toString() {
    return framework() + " " + version + " " + shape;
  }
}
