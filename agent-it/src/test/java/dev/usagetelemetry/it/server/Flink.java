package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A job manager or a task manager of a Flink cluster. */
final class Flink extends LoggedServer {

  private final String mainClass;
  private final List<Integer> ports;
  private final List<String> settings = new ArrayList<>();

  private Flink(Run run, Path directory, String mainClass, String up, List<Integer> ports) {
    super("flink", run, directory, up);
    this.mainClass = mainClass;
    this.ports = ports;
  }

  static Flink jobManager(Run run, Path directory) {
    var mainClass = "entrypoint.StandaloneSessionClusterEntrypoint";
    return new Flink(run, directory, mainClass, "Starting the slot manager", Ports.free(3));
  }

  /** A task manager with two slots for this job manager. */
  Flink taskManager(Path directory) {
    var up = "Successful registration at resource manager";
    return new Flink(run(), directory, "taskexecutor.TaskManagerRunner", up, ports);
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration =
        configure(
            "conf/config.yaml",
            Map.of("rpc", ports.get(0), "rest", ports.get(1), "blob", ports.get(2)));
    Files.createDirectories(directory().resolve("PLANTED-tmp"));
    return java(TO_FILE)
        .option("-Xmx300m", "--add-opens=java.base/java.util=ALL-UNNAMED")
        .main(
            classPath(),
            "org.apache.flink.runtime." + mainClass,
            "--configDir",
            configuration.getParent().toString())
        .argument(settings.toArray(String[]::new));
  }

  /** Adds settings, each as {@code key=value}. */
  Flink with(String... more) {
    Stream.of(more).map("-D"::concat).forEach(settings::add);
    return this;
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    // Without this file, the command line ends before it reads its arguments.
    Files.writeString(directory().resolve("config.yaml"), "parallelism.default: 1\n");
    return super.tool(command.variable("FLINK_CONF_DIR", directory().toString()), line);
  }

  /** Submits jobs. */
  ClientProgram client() throws IOException {
    return client("FlinkClient", ports.get(1).toString());
  }
}
