package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A process of a standalone Spark cluster, or an application that uses it. The version that
 * conda-forge has starts by its own scripts; the others start from their jars.
 */
final class Spark extends LoggedServer {

  private static final CondaPackage DISTRIBUTION = CondaPackage.SPARK;
  private static final String APPLICATION = "spark/SparkApplication.java";

  private final int port;
  private final List<String> program;
  private final List<String> settings = new ArrayList<>();

  private Spark(Run run, Path directory, String up, int port, List<String> program) {
    super("spark", run, directory, up);
    this.port = port;
    this.program = program;
  }

  static Spark master(Run run, Path directory) {
    var ports = Ports.free(3);
    var port = ports.get(0);
    var program =
        List.of(
            "org.apache.spark.deploy.master.Master",
            "--host",
            "localhost",
            "--port",
            port.toString(),
            "--webui-port",
            ports.get(1).toString());
    return new Spark(run, directory, "Bound MasterWebUI", port, program)
        .with("spark.master.rest.port=" + ports.get(2));
  }

  /** A worker with room for one executor. */
  Spark worker(Path directory) {
    var program =
        List.of(
            "org.apache.spark.deploy.worker.Worker",
            "--host",
            "localhost",
            "--webui-port",
            Ports.free(1).get(0).toString(),
            "--cores",
            "1",
            "--memory",
            "600M",
            url());
    return new Spark(run(), directory, "Successfully registered with master", port, program);
  }

  /** The driver of an application that has run a job on this master's cluster. */
  Spark application(Path directory) {
    return application(run(), directory, url());
  }

  /**
   * The driver of an application that has run a job.
   *
   * @param master as Spark takes it, such as {@code local}
   */
  static Spark application(Run run, Path directory, String master) {
    return new Spark(run, directory, "Job 0 finished", 0, List.of(APPLICATION, master));
  }

  private String url() {
    return "spark://localhost:" + port;
  }

  static Path jars(String version) throws IOException {
    return version.equals(DISTRIBUTION.version())
        ? DISTRIBUTION.home().resolve("jars")
        : ServerFiles.listed("spark", version);
  }

  /** Adds settings, each as {@code key=value}. */
  Spark with(String... more) {
    settings.addAll(List.of(more));
    return this;
  }

  private boolean hasScripts() {
    return version().equals(DISTRIBUTION.version());
  }

  @Override
  public JavaCommand command() throws IOException {
    return (hasScripts() ? byScript() : fromJars())
        .variable("SPARK_LOCAL_IP", "127.0.0.1")
        .variable("SPARK_WORKER_DIR", directory().resolve("PLANTED-work").toString())
        .argument(program.stream().skip(1).toArray(String[]::new));
  }

  private JavaCommand byScript() throws IOException {
    var configuration = Files.createDirectories(directory().resolve("conf"));
    Files.write(configuration.resolve("spark-defaults.conf"), settings);
    var command = new JavaCommand(directory());
    if (!program.get(0).equals(APPLICATION)) {
      return tool(command, "spark-class " + program.get(0));
    }
    var classes =
        ClientSources.compile(
            run().jdk(), classPath(), APPLICATION, directory().resolve("classes"));
    // The last word says that there is no jar to hand out.
    return tool(command, "spark-submit --class SparkApplication")
        .argument("--driver-class-path", classes.toString(), "spark-internal");
  }

  private JavaCommand fromJars() throws IOException {
    var home = Files.createDirectories(directory().resolve("home"));
    // A worker starts executors from the jars in Spark's home.
    Files.createSymbolicLink(home.resolve("jars"), files());
    var main = program.get(0);
    return java()
        .option("-Xmx400m")
        .option(settings.stream().map("-D"::concat).toArray(String[]::new))
        .variable("SPARK_HOME", home.toString())
        .variable("SPARK_SCALA_VERSION", "2.13")
        .main(classPath(), main.equals(APPLICATION) ? Built.source(main).toString() : main);
  }

  /** With scripts, the agent is where the page of Spark says. */
  @Override
  public JavaCommand commandWithAgent(String agentSettings) throws IOException {
    if (!hasScripts()) {
      return super.commandWithAgent(agentSettings);
    }
    var agent = "-javaagent:" + Built.agent() + "=" + agentSettings;
    with("spark.driver.extraJavaOptions " + agent);
    var command = command();
    Files.writeString(
        directory().resolve("conf/spark-env.sh"),
        "export SPARK_DAEMON_JAVA_OPTS=\"$SPARK_DAEMON_JAVA_OPTS " + agent + "\"");
    return command.keepingLedger().planted();
  }

  /** A script, or a main class if this version has no scripts. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    command.variable("SPARK_LOCAL_IP", "127.0.0.1");
    return hasScripts() ? DISTRIBUTION.script(command, line, this) : super.tool(command, line);
  }

  /** Without a configuration, Spark logs to standard error. */
  @Override
  public String log(JavaProcess process) {
    return process.err();
  }
}
