package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A job manager or a task manager of a Flink cluster. The version that conda-forge has starts by
 * its own scripts, with its stock configuration; the others start from their jars.
 */
final class Flink extends LoggedServer {

  private static final CondaPackage DISTRIBUTION = CondaPackage.FLINK;
  private static final Role JOB_MANAGER =
      new Role(
          "jobmanager.sh",
          "entrypoint.StandaloneSessionClusterEntrypoint",
          "Rest endpoint listening");
  private static final Role APPLICATION = new Role("standalone-job.sh", "", JOB_MANAGER.up());
  private static final Role TASK_MANAGER =
      new Role(
          "taskmanager.sh",
          "taskexecutor.TaskManagerRunner",
          "Successful registration at resource manager");

  private final Role role;
  private final List<Integer> ports;
  private final List<String> settings = new ArrayList<>();

  /** A kind of process, with the script and the class that start it. */
  private record Role(String script, String mainClass, String up) {}

  private Flink(Run run, Path directory, Role role, List<Integer> ports) {
    super("flink", run, directory, role.up());
    this.role = role;
    this.ports = ports;
    with(
        "jobmanager.rpc.port=" + ports.get(0),
        "rest.port=" + ports.get(1),
        "rest.bind-address=localhost",
        "io.tmp.dirs=" + directory.resolve("PLANTED-tmp"));
  }

  static Flink jobManager(Run run, Path directory) {
    return new Flink(run, directory, JOB_MANAGER, Ports.free(2));
  }

  /**
   * The job manager of a cluster that runs one application. Only the distribution has its class.
   */
  static Flink application(Path directory) {
    return new Flink(Run.of(DISTRIBUTION.version()), directory, APPLICATION, Ports.free(2));
  }

  /** A task manager for this job manager. */
  Flink taskManager(Path directory) {
    return new Flink(run(), directory, TASK_MANAGER, ports);
  }

  static Path jars(String version) throws IOException {
    return version.equals(DISTRIBUTION.version())
        ? DISTRIBUTION.home().resolve("lib")
        : ServerFiles.listed("flink", version);
  }

  /** Adds settings, each as {@code key=value}. */
  Flink with(String... more) {
    Stream.of(more).forEach(setting -> settings.addAll(List.of("-D", setting)));
    return this;
  }

  private boolean hasScripts() {
    return version().equals(DISTRIBUTION.version());
  }

  @Override
  public JavaCommand command() throws IOException {
    Files.createDirectories(directory().resolve("PLANTED-tmp"));
    var command =
        hasScripts()
            ? tool(new JavaCommand(directory()), role.script() + " start-foreground")
            : fromJars();
    if (role.equals(APPLICATION)) {
      var job =
          ClientSources.compile(
              run().jdk(), classPath(), "flink/FlinkApplication.java", directory().resolve("job"));
      // The one variable that the scripts add to the class path.
      command
          .variable("HADOOP_CLASSPATH", job.toString())
          .argument("--job-classname", "FlinkApplication");
    }
    return command.argument(settings.toArray(String[]::new));
  }

  private JavaCommand fromJars() throws IOException {
    var configuration = configure("conf/config.yaml", Map.of()).getParent();
    return java(TO_FILE)
        .option("-Xmx300m", "--add-opens=java.base/java.util=ALL-UNNAMED")
        .main(
            classPath(),
            "org.apache.flink.runtime." + role.mainClass(),
            "--configDir",
            configuration.toString());
  }

  /** With scripts, the agent is where the page of Flink says. */
  @Override
  public JavaCommand commandWithAgent(String agentSettings) throws IOException {
    if (!hasScripts()) {
      return super.commandWithAgent(agentSettings);
    }
    var command = command();
    Files.writeString(
        directory().resolve("conf/config.yaml"),
        """

        env.java.opts.jobmanager: -javaagent:%1$s=%2$s
        env.java.opts.taskmanager: -javaagent:%1$s=%2$s
        """
            .formatted(Built.agent(), agentSettings),
        StandardOpenOption.APPEND);
    return command.keepingLedger().planted();
  }

  /** A script, or a main class if this version has no scripts. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    if (hasScripts()) {
      copyStockConfiguration();
      return DISTRIBUTION.script(command, line, this);
    }
    // Without this file, the command line ends before it reads its arguments.
    Files.writeString(directory().resolve("config.yaml"), "parallelism.default: 1\n");
    return super.tool(command.variable("FLINK_CONF_DIR", directory().toString()), line);
  }

  private void copyStockConfiguration() throws IOException {
    var own = Files.createDirectories(directory().resolve("conf"));
    try (var stock = Files.list(DISTRIBUTION.home().resolve("conf"))) {
      for (var file : stock.toList()) {
        Files.copy(file, own.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** Submits jobs. */
  ClientProgram client() throws IOException {
    return client("FlinkClient", ports.get(1).toString());
  }
}
