package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.QuietLog;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import dev.usagetelemetry.it.process.Wine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Tomcat that logs to standard error, and the command line, on a JDK for Windows. Wine shows what
 * that JDK does; it is not Windows, and has the permissions of Linux behind its lists of access.
 */
@Tag("full")
@Tag("any-jdk")
class WindowsIT {

  private static final String JAVA = Wine.JAVA_HOME + "\\bin\\java.exe";

  @TempDir static Path prefix;

  @BeforeAll
  static void createWindows() throws IOException {
    Wine.createIn(prefix);
  }

  @AfterEach
  void endItsPrograms() throws IOException {
    new Wine(prefix).endPrograms();
  }

  @Test
  void a_file_shows_a_message_and_the_null_device_does_not() throws IOException {
    try (var shown = new Receiver();
        var unseen = new Receiver();
        var toFile = tomcat("file", shown, "2>err.txt").start();
        var toNull = tomcat("null", unseen, ">NUL 2>NUL").start()) {
      Wait.until(() -> read("null/ledger").contains("it could not be shown"));
      assertThat(unseen.bodies()).as(toNull.console()).isEmpty();

      assertThat(shown.awaitAny().at("/environment/operatingSystem").asString())
          .as(toFile.console())
          .isEqualTo("Windows");
      assertThat(OurLines.disclosures(read("file/err.txt"))).isEqualTo(1);
      QuietLog.assertShown(shown, read("file/err.txt"));
    }
  }

  @Test
  void it_obeys_a_variable_keeps_a_ledger_and_answers_the_command_line() throws IOException {
    try (var receiver = new Receiver();
        var server =
            tomcat("out", receiver, "2>err.txt")
                .variable("TOMCAT_TELEMETRY_OPTOUT", "true")
                .start()) {
      Wait.until(() -> read("out/ledger").contains("opted out"));
      assertThat(read("out/err.txt"))
          .as(server.console())
          .contains("You have opted out by setting");
      assertThat(receiver.bodies()).isEmpty();

      assertThat(tool("out", "ledger verify ledger").exit()).isZero();
      var preview = tool("out", "preview " + pidOf("java.exe"));
      assertThat(preview.out()).as(preview.err()).contains("\"operatingSystem\": \"Windows\"");
      assertThat(tool("out", "status " + pidOf("services.exe")).err())
          .contains("not known to be a JVM");
    }
  }

  @Test
  void a_stored_key_keeps_the_id_over_a_restart() throws IOException {
    var folder = Files.createDirectories(prefix.resolve("drive_c/key"));
    ClientSources.compile(Jdk.required(17), ".", "old-java/OldServer.java", folder);
    Files.copy(Built.agent(), folder.resolve("agent.jar"));
    Files.copy(Resource.file("/stored-key.json"), folder.resolve("shop.json"));
    var ids = new HashSet<String>();
    for (var start = 0; start < 2; start++) {
      try (var receiver = new Receiver()) {
        var agent =
            "-javaagent:agent.jar=profiles=shop.json," + EmbeddedServer.reportingTo(receiver);
        try (var server =
            wine(folder, "wine", JAVA, agent, "-Dhome=C:\\key", "planted.OldServer", "serve")
                .start()) {
          ids.add(receiver.awaitAny().at("/cluster/nodeId").asString());
          assertThat(folder.resolve("shop-telemetry-key.txt"))
              .as(server.console())
              .isNotEmptyFile();
        }
      }
    }
    assertThat(ids).singleElement().asString().hasSize(36);
  }

  @Test
  void a_policy_redirects_only_if_not_every_user_could_have_written_it() throws IOException {
    var folder = Files.createDirectories(prefix.resolve("drive_c/ProgramData/usage-telemetry"));
    var policy = folder.resolve("policy.properties");
    try (var vendor = new Receiver();
        var organization = new Receiver()) {
      Files.writeString(policy, "mode=redirect\r\nendpoint=" + organization.url() + "\r\n");
      Files.setPosixFilePermissions(policy, PosixFilePermissions.fromString("rw-rw-rw-"));
      try (var server = tomcat("open", vendor, "2>err.txt").start()) {
        Wait.until(() -> read("open/err.txt").contains("not sent, by the policy"));
        assertThat(read("open/err.txt")).contains("any local user could have written the policy");
        assertThat(organization.bodies()).as(server.console()).isEmpty();
      }
      Files.setPosixFilePermissions(policy, PosixFilePermissions.fromString("rw-r--r--"));
      try (var server = tomcat("closed", vendor, "2>err.txt").start()) {
        Wait.until(() -> read("closed/err.txt").contains("\"uptime\""));
        assertThat(read("closed/err.txt")).contains("your organization's own collector");
        organization.awaitAny();
        assertThat(vendor.bodies()).as(server.console()).isEmpty();
      }
    } finally {
      Files.deleteIfExists(policy);
    }
  }

  /** Runs on drive C, since the root of drive Z has Linux's {@code /proc}. */
  private static JavaCommand tomcat(String name, Receiver receiver, String redirection)
      throws IOException {
    var folder = Files.createDirectories(prefix.resolve("drive_c").resolve(name));
    Files.copy(Built.agent(), folder.resolve("agent.jar"));
    Files.writeString(
        folder.resolve("tomcat.bat"),
        "%s \"-javaagent:agent.jar=ledger=ledger,%s\" -cp \"%s\" %s %s base %s\r\n"
            .formatted(
                JAVA,
                EmbeddedServer.reportingTo(receiver),
                onDriveZ(EmbeddedServer.classPath()),
                "com.example.program.EmbeddedTomcat",
                Ports.free(1).get(0),
                redirection));
    return wine(folder, "wine", "cmd", "/c", "tomcat.bat");
  }

  private static JavaCommand.Result tool(String name, String line) throws IOException {
    return wine(prefix.resolve("drive_c").resolve(name), "wine", JAVA, "-jar", "agent.jar")
        .argument(line.split(" ", -1))
        .run();
  }

  /** Windows has other process ids than Linux. */
  private static String pidOf(String program) throws IOException {
    var list = wine(prefix, "wine", "winedbg", "--command", "info proc").run().out();
    var line = Pattern.compile("(?m)^.([0-9a-f]{8}) .*'" + program + "'").matcher(list);
    assertThat(line.find()).as(list).isTrue();
    return Long.toString(Long.parseLong(line.group(1), 16));
  }

  private static String onDriveZ(String paths) {
    return "Z:" + paths.replace(":", ";Z:").replace('/', '\\');
  }

  private static String read(String file) throws IOException {
    return Files.readString(prefix.resolve("drive_c").resolve(file)).replace("\r\n", "\n");
  }

  private static JavaCommand wine(Path folder, String program, String... arguments) {
    return new Wine(prefix).command(folder, program, arguments);
  }
}
