package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Conda;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A distribution that conda-forge has inside a Python package, with its own scripts.
 *
 * @param name of conda-forge's package
 * @param folder of the distribution, among Python's packages
 * @param prefix of the distribution's variables
 */
record CondaPackage(String name, String version, String folder, String prefix) {

  static final CondaPackage FLINK = new CondaPackage("apache-flink", "2.1.0", "pyflink", "FLINK");
  static final CondaPackage SPARK = new CondaPackage("pyspark", "4.1.2", "pyspark", "SPARK");

  /** The environment, which also has Python. */
  Path environment() throws IOException {
    return Conda.environment(name, version);
  }

  Path home() throws IOException {
    try (var found =
        Files.find(
            environment().resolve("lib"),
            3,
            (path, about) -> path.endsWith("site-packages/" + folder))) {
      return found.findFirst().orElseThrow();
    }
  }

  /** Some runs, and one of this version. */
  List<Run> addTo(List<Run> runs) {
    return Stream.concat(runs.stream(), Stream.of(Run.of(version))).distinct().toList();
  }

  /**
   * Adds one of its scripts to a command.
   *
   * @param line the script and its arguments, separated by spaces
   * @param server in whose directory it finds {@code conf}, and logs
   */
  JavaCommand script(JavaCommand command, String line, LoggedServer server) throws IOException {
    var home = home();
    return command
        .programLine(home.resolve("bin"), line)
        .withQuickJvms()
        .variable("JAVA_HOME", server.run().jdk().toString())
        .variable(prefix + "_HOME", home.toString())
        .variable(prefix + "_CONF_DIR", server.directory().resolve("conf").toString())
        .variable(prefix + "_LOG_DIR", server.directory().toString())
        .variable(prefix + "_PID_DIR", server.directory().toString());
  }
}
