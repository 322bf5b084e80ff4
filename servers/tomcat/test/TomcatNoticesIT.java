package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * From records and a list of versions, through the collector, into the log of a Tomcat that needs
 * an update. {@code -Dit.advisories=FOLDER} takes a database's records in place of the one here.
 */
class TomcatNoticesIT {

  private static final String RECORD =
      """
      {"id": "CVE-2025-24813", "database_specific": {"severity": "CRITICAL"},
       "affected": [{"package": {"ecosystem": "Maven", "name": "org.apache.tomcat:tomcat-catalina"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "10.1.0-M1"}, {"fixed": "10.1.35"}]}]}]}
      """;

  private static final String AFFECTED =
      "Apache Tomcat 10\\.1\\.30\\.0 is affected by \\d+ advisor\\w+; the most severe is CVE-[-\\d]+"
          + " \\(critical\\)\\. It is filed under org\\.apache\\.tomcat.+\\. Version 10\\.1\\.\\d+ fixes (it|them)";

  private static final String QUICKLY = "first-report=PT1S,interval=PT1S";

  @TempDir Path directory;

  @Test
  void its_log_names_the_fix_once_and_status_and_the_command_say_the_same() throws Exception {
    var tomcat = new Tomcat(Run.of("10.1.30"), directory);
    var records = Files.writeString(directory.resolve("osv.json"), RECORD).toString();
    var versions = Files.writeString(directory.resolve("versions.txt"), "tomcat 10.1.59\n");
    try (var collector =
            CollectorJar.start(
                directory.resolve("collector"),
                "--versions=" + versions,
                "--advisories=tomcat=" + System.getProperty("it.advisories", records));
        var process = tomcat.start(QUICKLY + ",notices=true,endpoint=" + collector.url())) {
      collector.awaitMessages(3);

      var lines = OurLines.complaints(tomcat.log());
      System.out.println(String.join("\n", lines));
      assertThat(lines).hasSize(3);
      assertThat(lines.get(0))
          .matches("Usage telemetry: " + AFFECTED + "\\. A distributor's build may have fixes .*");
      assertThat(lines.get(1)).endsWith("Apache Tomcat 10.1.59 is available in place of 10.1.30.0");
      assertThat(lines.get(2)).endsWith("not checked: the support of Apache Tomcat 10.1.30.0");
      assertThat(tomcat.log()).contains("unless you set USAGE_TELEMETRY_NOTICES=false");
      assertThat(command("status", process.pidOfJvm()).out())
          .containsPattern("Notice +" + AFFECTED)
          .containsPattern("Scope +not checked: the support of Apache Tomcat");
      assertThat((Integer) attribute(process, "Advisories")).isPositive();
      assertThat(attribute(process, "Severity")).isEqualTo("critical");
      var asked = command("notices", "tomcat", "10.1.30.0", "--endpoint", collector.url());
      assertThat(asked.out()).containsPattern(AFFECTED).containsPattern("24813 +critical +10.1.35");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"server.info=Web", "server.info=Apache Tomcat/10.1.301\nserver.number=10.1.301.0"})
  void a_mask_does_not_change_its_version(String mask) throws Exception {
    ServerTrial.assertReports(
        new Tomcat(Run.of("10.1.30"), directory).withServerInfo(mask), "{version: '10.1.30'}");
  }

  @Test
  void after_an_opt_out_it_opens_no_socket_and_says_the_jars_end_of_support_once_for_a_ledger()
      throws Exception {
    var jar = directory.resolve("branded.jar");
    try (var receiver = new Receiver()) {
      var endpoint = "--set=endpoint=" + receiver.url();
      var branded =
          command(
              "brand", jar.toString(), endpoint, "--set=notices=true", "--support-ends=2025-01-31");
      assertThat(branded.exit()).isZero();

      assertThat(linesOfAnOptedOutStart(jar, "first"))
          .containsExactly(
              "Usage telemetry: support for this version of Apache Tomcat ended on 2025-01-31");
      assertThat(linesOfAnOptedOutStart(jar, "second")).isEmpty();
    }
  }

  private List<String> linesOfAnOptedOutStart(Path jar, String name) throws Exception {
    var folder = Files.createDirectory(directory.resolve(name));
    var tomcat = new Tomcat(Run.of("10.1.30"), folder);
    var settings = QUICKLY + ",ledger=" + directory.resolve("ledger.jsonl");
    var command = tomcat.bootstrap("start").agent(jar, settings).variable("DO_NOT_TRACK", "1");
    var calls = SystemCalls.traceCommand(command, folder);
    try (var process = tomcat.start(command)) {
      Wait.until(() -> tomcat.log(process).split("Usage telemetry, not sent", -1).length > 3);
      assertThat(calls.portsContacted()).isEmpty();
      return OurLines.complaints(tomcat.log());
    }
  }

  @SuppressWarnings("BanJNDI") // this test's own JVM
  private static Object attribute(JavaProcess process, String name) throws Exception {
    var jvm = VirtualMachine.attach(process.pidOfJvm());
    try (var jmx =
        JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()))) {
      var bean = new ObjectName("dev.usagetelemetry:type=Telemetry,product=tomcat");
      return jmx.getMBeanServerConnection().getAttribute(bean, name);
    } finally {
      jvm.detach();
    }
  }

  private JavaCommand.Result command(String... words) throws IOException {
    return new JavaCommand(directory).jar(Built.agent(), words).run();
  }
}
