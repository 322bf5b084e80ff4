package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Conda;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Spark and Flink from conda-forge, by their own scripts and with their stock configuration, in a
 * network of their own. The agent is attached as their pages say.
 */
class CondaPackagesIT extends PackageTrial {

  @Test
  void the_master_of_spark_reports_and_its_tools_are_silent() throws IOException {
    var home = sitePackage(Conda.environment("pyspark", "4.1.2"), "pyspark");
    Files.writeString(
        directory.resolve("spark-env.sh"),
        "export SPARK_DAEMON_JAVA_OPTS=\"$SPARK_DAEMON_JAVA_OPTS " + agent() + "\"");
    try (var master =
        script(home, "SPARK", "spark-class org.apache.spark.deploy.master.Master --host 127.0.0.1")
            .start()) {
      var message = assertShownAndSent(master);
      assertThat(master.console())
          .contains("Running Spark version " + message.get("version").asString());
      assertThat(message.at("/configuration/masterRole").asBoolean()).isTrue();
      assertThat(message.at("/configuration/insecure").asBoolean()).isTrue();
    }
    assertSilent(script(home, "SPARK", "spark-submit --version"));
  }

  @Test
  void the_job_manager_of_flink_reports_and_its_tools_are_silent() throws IOException {
    var home = sitePackage(Conda.environment("apache-flink", "2.1.0"), "pyflink");
    try (var stock = Files.list(home.resolve("conf"))) {
      for (var file : stock.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    var config = directory.resolve("config.yaml");
    Files.writeString(
        config, Files.readString(config) + "\nenv.java.opts.jobmanager: " + agent() + "\n");
    try (var manager = script(home, "FLINK", "jobmanager.sh start-foreground").start()) {
      var message = assertShownAndSent(manager);
      assertThat(manager.console()).contains("Version: " + message.get("version").asString());
      assertThat(message.at("/configuration/jobManagerRole").asBoolean()).isTrue();
      assertThat(message.at("/configuration/highAvailability").asBoolean(true)).isFalse();
    }
    assertSilent(script(home, "FLINK", "flink --version"));
  }

  private JsonNode assertShownAndSent(JavaProcess server) {
    Wait.until("a message", () -> !server.isAlive() || !receiver.bodies().isEmpty());
    assertThat(receiver.bodies()).as(server.console()).isNotEmpty();
    var message = receiver.awaitAny();
    assertThat(OurLines.disclosures(server.console())).isEqualTo(1);
    assertThat(server.console()).contains("\"uptime\": " + message.get("uptime"));
    assertThat(OurLines.complaints(server.console())).isEmpty();
    Planted.assertNotInMessages(receiver.bodies());
    return message;
  }

  private void assertSilent(JavaCommand tool) throws IOException {
    var result = tool.agent(QuickSettings.reportingTo(receiver)).succeed();
    assertThat(OurLines.in(result.out() + result.errOfTheProgram())).isEmpty();
  }

  private String agent() {
    return "-javaagent:" + Built.agent() + "=" + QuickSettings.reportingTo(receiver);
  }

  /**
   * A script of a distribution, with the test's folder for its configuration and logs.
   *
   * @param prefix of the distribution's variables
   */
  private JavaCommand script(Path home, String prefix, String line) {
    return network
        .join(new JavaCommand(directory))
        .programLine(home.resolve("bin"), line)
        .variable("JAVA_HOME", Built.jdk().toString())
        .variable(prefix + "_HOME", home.toString())
        .variable(prefix + "_CONF_DIR", directory.toString())
        .variable(prefix + "_LOG_DIR", directory.toString())
        .variable(prefix + "_PID_DIR", directory.toString())
        .variable(prefix + "_LOCAL_IP", "127.0.0.1")
        .planted();
  }

  private static Path sitePackage(Path prefix, String name) throws IOException {
    try (var found =
        Files.find(
            prefix.resolve("lib"), 3, (path, about) -> path.endsWith("site-packages/" + name))) {
      return found.findFirst().orElseThrow();
    }
  }
}
