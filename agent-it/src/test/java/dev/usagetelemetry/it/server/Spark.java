package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A process of a standalone Spark cluster, or an application that uses it. */
final class Spark extends LoggedServer {

  private final int port;
  private final List<String> program;

  private Spark(Run run, Path directory, String up, int port, List<String> program) {
    super("spark", run, directory, up);
    this.port = port;
    this.program = program;
  }

  static Spark master(Run run, Path directory) {
    var ports = Ports.free(2);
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
    return new Spark(run, directory, "New state: ALIVE", port, program);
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

  /** The driver of an application that has run a job. */
  Spark application(Path directory) {
    var source = Built.clients().resolve("spark/SparkApplication.java").toString();
    return new Spark(run(), directory, "Job 0 finished", port, List.of(source, url()));
  }

  private String url() {
    return "spark://localhost:" + port;
  }

  @Override
  public JavaCommand command() throws IOException {
    var home = Files.createDirectories(directory().resolve("home"));
    // A worker starts executors from the jars in Spark's home.
    Files.createSymbolicLink(home.resolve("jars"), files());
    var command =
        java()
            .option("-Xmx400m")
            .variable("SPARK_HOME", home.toString())
            .variable("SPARK_LOCAL_IP", "127.0.0.1")
            .variable("SPARK_SCALA_VERSION", "2.13")
            .variable("SPARK_WORKER_DIR", directory().resolve("PLANTED-work").toString());
    return command
        .main(classPath(), program.get(0))
        .argument(program.stream().skip(1).toArray(String[]::new));
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return super.tool(command.variable("SPARK_LOCAL_IP", "127.0.0.1"), line);
  }

  /** Without a configuration, Spark logs to standard error. */
  @Override
  public String log(JavaProcess process) {
    return process.err();
  }
}
