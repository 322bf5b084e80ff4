package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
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
 * Debian's packages, started by their own scripts as their own users, with the agent where the
 * pages say. Each has its own network, processes and copy of the package's folders, so the machine
 * stays as it is. {@code .ci/missing} installs the packages.
 */
class DebianPackagesIT extends PackageTrial {

  /** Its arguments are the package, and the folder that gets its logs. */
  private static final String SANDBOX =
      """
      mount -t tmpfs tmpfs /run
      install -m 644 "$AGENT_JAR" /run/usage-telemetry-agent.jar
      for folder in "/etc/$1" /etc/default "/var/lib/$1" "/var/cache/$1"; do
        test -d "$folder" || continue
        copy=/run/copy$(echo "$folder" | tr / -)
        cp -a "$folder" "$copy"
        mount --bind "$copy" "$folder"
      done
      chmod 777 "$2"
      mount --bind "$2" /var/log
      mkdir -m 777 "/var/log/$1"
      mount -t tmpfs tmpfs /tmp
      cd /
      """;

  private static final String ZOOKEEPER =
      """
      echo 'JAVA_OPTS="$JAVA_OPTS AGENT"' >> /etc/zookeeper/conf/environment
      /etc/init.d/zookeeper start
      """;

  @Test
  void tomcat_shows_and_sends_its_messages() throws IOException {
    // What its unit for systemd does.
    var script =
        """
        echo 'export CATALINA_OPTS="AGENT"' >> /etc/default/tomcat10
        export CATALINA_HOME=/usr/share/tomcat10 CATALINA_BASE=/var/lib/tomcat10 CATALINA_TMPDIR=/tmp
        setpriv --reuid tomcat --regid tomcat --clear-groups \\
          /bin/sh /usr/libexec/tomcat10/tomcat-start.sh > /var/log/journal 2>&1 &
        """;
    try (var tomcat = start("tomcat10", script)) {
      var message = assertShownAndSent(tomcat, "journal");
      assertThat(log("journal")).contains("Server version number: " + upstreamVersion(message));
      assertThat(message.at("/configuration/insecure").asBoolean()).isTrue();
    }
  }

  @Test
  void zookeeper_has_no_log_and_so_sends_nothing() throws IOException {
    try (var zookeeper = start("zookeeper", ZOOKEEPER)) {
      Wait.until(() -> log("ledger").contains("it could not be shown"));
      assertThat(receiver.bodies()).as(zookeeper.console()).isEmpty();
    }
  }

  @Test
  void zookeeper_with_a_log_shows_and_sends_its_messages() throws IOException {
    var withLog =
        """
        echo 'CLASSPATH="$CLASSPATH:/usr/share/java/slf4j-log4j12.jar:/usr/share/java/log4j-1.2.jar"' \\
          >> /etc/zookeeper/conf/environment
        """;
    try (var zookeeper = start("zookeeper", withLog + ZOOKEEPER)) {
      var message = assertShownAndSent(zookeeper, "zookeeper/zookeeper.log");
      assertThat(log("zookeeper/zookeeper.log"))
          .contains("zookeeper.version=" + upstreamVersion(message));
      assertThat(message.at("/cluster/nodeState").asString()).isEqualTo("Single");
    }
  }

  @Test
  void activemq_with_a_log_shows_and_sends_its_messages() throws IOException {
    // Unless ACTIVEMQ_BASE is exported, the broker waits forever for a folder that it may not
    // write.
    var script =
        """
        ln -s ../instances-available/main /etc/activemq/instances-enabled/main
        echo 'export ACTIVEMQ_BASE ACTIVEMQ_SUNJMX_START="AGENT" ACTIVEMQ_OUT=/var/log/activemq/main.out' \\
          > /etc/activemq/instances-enabled/main/options
        /etc/init.d/activemq start
        """;
    try (var activemq = start("activemq", script)) {
      var message = assertShownAndSent(activemq, "activemq/main.out");
      assertThat(debianVersion("activemq")).startsWith(upstreamVersion(message));
    }
  }

  private JsonNode assertShownAndSent(JavaProcess server, String file) throws IOException {
    Wait.until("a message", () -> !server.isAlive() || !log("ledger").isEmpty());
    assertThat(log("ledger"))
        .as(server.console() + log(file))
        .contains("\"message\"")
        .doesNotContain("could not be shown");
    var message = receiver.awaitAny();
    assertThat(OurLines.disclosures(log(file))).as(log(file)).isEqualTo(1);
    assertThat(log(file)).contains("\"uptime\": " + message.get("uptime"));
    assertThat(OurLines.complaints(log(file))).isEmpty();
    Planted.assertNotInMessages(receiver.bodies());
    return message;
  }

  private JavaProcess start(String name, String script) throws IOException {
    debianVersion(name);
    var agent =
        "-javaagent:/run/usage-telemetry-agent.jar=ledger=/var/log/ledger,"
            + QuickSettings.reportingTo(receiver);
    var logs = Files.createDirectories(directory.resolve("logs"));
    return network
        .join(new JavaCommand(directory))
        .under("unshare", "--mount-proc", "--pid", "--fork", "--kill-child")
        .program(Path.of("/bin/sh"), "-ec", SANDBOX + script.replace("AGENT", agent) + "sleep 3600")
        .argument("sandbox", name, logs.toString())
        .variable("AGENT_JAR", Built.agent().toString())
        .start();
  }

  /** Debian adds fixes and keeps the number, so the message marks its builds. */
  private static String upstreamVersion(JsonNode message) {
    var version = message.get("version").asString();
    assertThat(version).endsWith("+build");
    return version.replace("+build", "");
  }

  private String debianVersion(String name) throws IOException {
    return new JavaCommand(directory)
        .program(Path.of("dpkg-query"), "--showformat=${Version}", "--show", name)
        .succeed()
        .out();
  }

  private String log(String file) throws IOException {
    var path = directory.resolve("logs").resolve(file);
    return Files.exists(path) ? Files.readString(path) : "";
  }
}
