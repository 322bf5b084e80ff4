package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.QuietLog;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Tomcat that logs to standard error, on a JDK for Windows. Wine shows what that JDK does; it is
 * not Windows.
 */
@Tag("full")
@Tag("any-jdk")
class NullDeviceOnWindowsIT {

  /** Where {@code .ci/missing} installs it. */
  private static final Path JAVA = Path.of("/opt/windows-jdk-17/Library/lib/jvm/bin/java.exe");

  @TempDir Path prefix;

  @Test
  void a_file_shows_a_message_and_the_null_device_does_not() throws IOException {
    wine(prefix, "wine", "wineboot", "--init").succeed();
    try (var shown = new Receiver();
        var unseen = new Receiver();
        var toFile = start("file", shown, "2>err.txt");
        var toNull = start("null", unseen, ">NUL 2>NUL")) {
      Wait.until(() -> read("null/ledger").contains("it could not be shown"));
      assertThat(unseen.bodies()).as(toNull.console()).isEmpty();

      assertThat(shown.awaitAny().at("/environment/operatingSystem").asString())
          .as(toFile.console())
          .isEqualTo("Windows");
      assertThat(OurLines.disclosures(read("file/err.txt"))).isEqualTo(1);
      QuietLog.assertShown(shown, read("file/err.txt"));
    }
  }

  /** Runs on drive C, since the root of drive Z has Linux's {@code /proc}. */
  private JavaProcess start(String name, Receiver receiver, String redirection) throws IOException {
    var folder = Files.createDirectories(prefix.resolve("drive_c").resolve(name));
    Files.copy(Built.agent(), folder.resolve("agent.jar"));
    Files.writeString(
        folder.resolve("tomcat.bat"),
        "%s \"-javaagent:agent.jar=ledger=ledger,%s\" -cp \"%s\" %s %d base %s\r\n"
            .formatted(
                onDriveZ(JAVA.toString()),
                EmbeddedServer.reportingTo(receiver),
                onDriveZ(EmbeddedServer.classPath()),
                "com.example.program.EmbeddedTomcat",
                Ports.free(1).get(0),
                redirection));
    return wine(folder, "wine", "cmd", "/c", "tomcat.bat").start();
  }

  private static String onDriveZ(String paths) {
    return "Z:" + paths.replace(":", ";Z:").replace('/', '\\');
  }

  private String read(String file) throws IOException {
    return Files.readString(prefix.resolve("drive_c").resolve(file)).replace("\r\n", "\n");
  }

  /** The programs of this prefix are children of its server, not of the test. */
  @AfterEach
  void endWine() throws IOException {
    wine(prefix, "wineserver", "--kill").run();
    wine(prefix, "wineserver", "--wait").run();
  }

  private JavaCommand wine(Path folder, String program, String... arguments) {
    return new JavaCommand(folder)
        .program(Path.of(program), arguments)
        .variable("WINEPREFIX", prefix.toString())
        .variable("WINEDEBUG", "-all")
        .variable("WINEDLLOVERRIDES", "mscoree,mshtml=");
  }
}
