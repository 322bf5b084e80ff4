package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.QuietLog;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Spark's interactive programs, by their own scripts and with their stock logging. They leave the
 * root logger at INFO, and a filter of Spark's own drops such lines at the console.
 */
class SparkShellsIT {

  private static final String SESSION =
      """
      from pyspark.sql import SparkSession
      SparkSession.builder.getOrCreate()
      input()
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"spark-shell", "python session.py"})
  void what_is_sent_stands_on_standard_error(String line) throws IOException {
    var spark = CondaPackage.SPARK.environment();
    Files.writeString(directory.resolve("session.py"), SESSION);
    try (var receiver = new Receiver()) {
      // Attached as the page of Spark says.
      Files.writeString(
          directory.resolve("spark-defaults.conf"),
          """
          spark.master local[1]
          spark.ui.enabled false
          spark.driver.extraJavaOptions "-javaagent:%s=%s"
          """
              .formatted(Built.agent(), QuickSettings.reportingTo(receiver)));
      try (var process =
          new JavaCommand(directory)
              .programLine(spark.resolve("bin"), line)
              .withQuickJvms()
              .variable("JAVA_HOME", Built.jdk().toString())
              .variable("PYSPARK_DRIVER_PYTHON", spark.resolve("bin/python").toString())
              .variable("SPARK_CONF_DIR", directory.toString())
              .variable("SPARK_LOCAL_IP", "127.0.0.1")
              .start()) {
        Wait.until("two messages", () -> !process.isAlive() || receiver.bodies().size() > 1);

        assertThat(OurLines.disclosures(process.err())).as(process.console()).isEqualTo(1);
        QuietLog.assertShown(receiver, process.err());
        assertThat(OurLines.in(process.out())).isEmpty();
      }
    }
  }
}
