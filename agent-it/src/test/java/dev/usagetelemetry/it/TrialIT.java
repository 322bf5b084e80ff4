package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody tries the agent with the README's command, and the log explains what it shows. */
@Tag("full")
@Tag("any-jdk")
class TrialIT {

  private static final String TRIAL = "product=Tix,first-report=1s";

  @TempDir Path directory;

  @Test
  void the_log_and_status_say_that_the_version_is_a_frameworks() throws Exception {
    try (var server = tomcat(TRIAL + ",interval=1s,version=5.1.0")) {
      awaitMessages(server, 3);

      assertThat(server.console())
          .containsOnlyOnce("has the version of Apache Tomcat, and not that of Tix")
          .contains(EmbeddedServer.VERSION)
          .doesNotContain("\"5.1.0\"");
      assertThat(AgentTool.in(directory).succeed("status %s", server.pidOfJvm()))
          .contains("Product    Tix (Apache Tomcat)")
          .containsPattern("Ignored +the setting version has no effect");
    }
  }

  @Test
  void the_log_says_how_to_give_a_missing_version() throws Exception {
    try (var server = plainServer(TRIAL)) {
      server.awaitOnConsole("this message has no version");
    }
  }

  @Test
  void a_version_that_is_used_needs_no_word() throws Exception {
    try (var server = plainServer(TRIAL + ",interval=1s,version=5.1.0")) {
      awaitMessages(server, 2);

      assertThat(server.console()).contains("\"5.1.0\"").doesNotContain("this message has");
      assertThat(AgentTool.in(directory).succeed("status %s", server.pidOfJvm()))
          .contains("Product    Tix\n")
          .doesNotContain("Ignored");
    }
  }

  @Test
  void a_failed_first_attempt_is_logged_long_before_the_retries_end() throws Exception {
    try (var server =
        tomcat("first-report=1s,endpoint=http://127.0.0.1:" + Ports.free(1).get(0) + "/")) {
      server.awaitOnConsole("the first attempt to send this message has failed: no connection");

      assertThat(server.console()).doesNotContain("could not be sent");
    }
  }

  private JavaProcess tomcat(String settings) throws IOException {
    return new EmbeddedServer(directory).start(new JavaCommand(directory).agent(settings));
  }

  private JavaProcess plainServer(String settings) throws IOException {
    var source =
        Files.writeString(
            directory.resolve("Tix.java"),
            """
            class Tix {
              public static void main(String[] unused) throws Exception {
                new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress()).accept();
              }
            }
            """);
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/javac"), source.toString())
        .succeed();
    return new JavaCommand(directory).agent(settings).main(".", "Tix").start();
  }

  private static void awaitMessages(JavaProcess server, int count) {
    var uptime = Pattern.compile("\"uptime\"");
    Wait.until(
        count + " messages", () -> uptime.matcher(server.console()).results().count() >= count);
  }
}
