package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example profile for Camunda 7, in a branded jar, beside Camunda's own telemetry data. */
class CamundaExampleIT {

  private static final String VERSION = "7.24.0";
  private static final String SPRING_BOOT = "3.5.7";

  @TempDir Path directory;

  @Test
  void the_example_is_short_needs_none_of_its_telemetry_classes_and_passes_check()
      throws Exception {
    assertThat(Files.readAllLines(VendorServer.profile("camunda")))
        .hasSizeLessThanOrEqualTo(100)
        .filteredOn(line -> !line.strip().startsWith("//"))
        .noneMatch(Pattern.compile("(?i)telemetry|diagnostic|CommandCounter").asPredicate());
    VendorServer.assertPassesCheck("camunda", classPath(), directory);
  }

  @Test
  void our_messages_say_what_its_own_telemetry_data_says() throws Exception {
    int port = Ports.free(1).get(0);
    try (var server = VendorServer.branded("camunda", classPath(), command(port), directory)) {
      server.await("the orders are handled");
      var user = new HttpUser("http://127.0.0.1:" + port + "/camunda/app/");
      user.send("GET", "cockpit/default/");
      user.send("GET", "tasklist/default/");

      var comparison = server.compare();
      compareInstallation(comparison, server.console());
      compareUse(comparison);
      comparison.assertMatch(17, 17);
      assertThat(server.receiver().bodies()).noneMatch(body -> body.contains("hikariPools"));
      server.assertOnlyTheAgentHasSent();
    }
  }

  private static void compareInstallation(Comparison comparison, String console) {
    comparison
        .pseudonym("installation", "/cluster/clusterId")
        .matches("product.name", "", (name, message) -> console.contains("data about " + name))
        .same("product.version", "/version")
        .named("product.edition", "/configuration/edition")
        .named("database.vendor", "/database/vendor")
        .matches(
            "database.version",
            "/database/version",
            (text, ours) -> text.startsWith(ours.asString("") + " ("))
        .named("applicationServer.vendor", "/applicationServer/vendor")
        .matches(
            "applicationServer.version",
            "/applicationServer/version",
            (text, ours) -> text.equals("Apache Tomcat/" + ours.asString("")))
        .named("jdk.vendor", "/environment/javaVendor")
        .same("jdk.version", "/java/version")
        .matches(
            "camundaIntegration",
            "/configuration/springBootStarter",
            (names, ours) -> names.equals("[spring-boot-starter]") && ours.asBoolean(false));
  }

  private static void compareUse(Comparison comparison) {
    var webapps = comparison.sums("/webapps").keySet().toString().toLowerCase(Locale.ROOT);
    var commands = comparison.sums("/commands");
    // Camunda counts the question only after its answer, and leaves out lambdas and anonymous
    // classes.
    commands.remove("GetTelemetryDataCmd");
    commands.remove("Other");
    assertThat(commands).hasSizeGreaterThan(20);
    comparison
        .summed("process-instances", "/starts/ProcessInstances")
        .summed("flow-node-instances", "/starts/FlowNodeInstances")
        .summed("decision-instances", "/decisions/count")
        .summed("executed-decision-elements", "/decisions/elementCount")
        .matches("webapps", "/webapps", (names, last) -> names.equals(webapps))
        .matches(
            "commands",
            "/commands",
            (theirs, last) -> {
              assertThat(commands).isEqualTo(byToken(theirs));
              return last.isObject();
            });
  }

  /** Reads {@code {Outer_Inner=3, Plain=1}}. */
  private static Map<String, Long> byToken(String commands) {
    var counts = new TreeMap<String, Long>();
    Pattern.compile("(\\w+)=(\\d+)")
        .matcher(commands)
        .results()
        .forEach(each -> counts.put(each.group(1).replace("_", ""), Long.valueOf(each.group(2))));
    return counts;
  }

  private JavaCommand command(int port) throws IOException {
    var classes =
        ClientSources.compile(
            Built.jdk(), classPath(), "vendors/CamundaWithReport.java", directory.resolve("app"));
    return new JavaCommand(directory)
        .option("-Xmx400m")
        .main(
            classes + File.pathSeparator + classPath(),
            "CamundaWithReport",
            Resource.file("/vendors/discount.dmn").toString(),
            "--server.address=127.0.0.1",
            "--server.port=" + port,
            "--camunda.bpm.admin-user.id=clerk",
            "--camunda.bpm.admin-user.password=PLANTED-password",
            "--camunda.bpm.auto-deployment-enabled=false",
            "--camunda.bpm.generic-properties.properties.historyTimeToLive=P1D",
            // Without commands in the background, both sides count the same ones.
            "--camunda.bpm.job-execution.enabled=false",
            "--camunda.bpm.metrics.db-reporter-activate=false");
  }

  static String classPath() throws IOException {
    return Artifacts.classPath(
        "camunda-" + VERSION,
        "import:org.springframework.boot:spring-boot-dependencies:" + SPRING_BOOT,
        "org.camunda.bpm.springboot:camunda-bpm-spring-boot-starter-webapp:" + VERSION,
        "org.springframework.boot:spring-boot-starter-jdbc:" + SPRING_BOOT,
        "com.h2database:h2:2.3.232");
  }
}
