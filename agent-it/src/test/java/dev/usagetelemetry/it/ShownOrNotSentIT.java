package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent sends nothing that it has not disclosed and shown, with a server's real logging. */
class ShownOrNotSentIT {

  private static final String HANDLER = "handlers=java.util.logging.ConsoleHandler";

  @TempDir Path directory;

  /** Each suppresses all lines at INFO, in a different way. */
  @ParameterizedTest
  @Tag("full")
  @ValueSource(
      strings = {
        HANDLER + "\n.level=WARNING",
        HANDLER + "\n.level=INFO\njava.util.logging.ConsoleHandler.level=WARNING",
        ".level=INFO",
        HANDLER + "\n.level=INFO\nusage.telemetry.level=OFF",
      })
  void falls_back_to_standard_error_if_the_log_drops_the_message(String logging) throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.start(
                server
                    .command(EmbeddedServer.reportingTo(receiver) + ",console=never")
                    .option(server.logging(logging)))) {
      receiver.awaitAny();
      assertThat(process.err())
          .contains("\nTelemetry\n---------\n", "Sending usage telemetry to " + receiver.url())
          .contains("  \"version\": \"" + EmbeddedServer.VERSION);
      assertThat(process.out()).isEqualTo("started\n");
    }
  }

  @Test
  @Tag("full")
  void falls_back_to_standard_error_if_the_disk_of_the_log_is_full() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process = server.start(server.command(receiver).option(loggingToFullDisk(server)))) {
      receiver.awaitAny();
      assertThat(process.err()).contains("Sending usage telemetry to " + receiver.url());
    }
  }

  private String loggingToFullDisk(EmbeddedServer server) throws IOException {
    var full = Files.createSymbolicLink(directory.resolve("full.log"), Path.of("/dev/full"));
    return server.logging(
        "handlers=java.util.logging.FileHandler",
        ".level=INFO",
        "java.util.logging.FileHandler.pattern=" + full);
  }

  /** Linux releases the lock when a process closes any descriptor of the file. */
  @Test
  @Tag("full")
  void the_server_keeps_the_lock_on_its_database() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.startWithDatabase(server.command(receiver).option(loggingToFullDisk(server)))) {
      receiver.awaitAny();
      assertThat(process.isAlive()).isTrue();
      try (var database =
          FileChannel.open(directory.resolve("base/store.db"), StandardOpenOption.WRITE)) {
        assertThat(database.tryLock()).isNull();
      }
    }
  }

  /** A console handler at INFO accepts the line, but is only as good as the stream behind it. */
  @ParameterizedTest
  @CsvSource({
    "2>&-, WARNING",
    "2>/dev/full, WARNING",
    "2>/dev/null, WARNING",
    "2>&-, INFO",
    "2>/dev/full, INFO",
    "2>/dev/null, INFO",
  })
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/proc and /dev/full")
  void sends_nothing_if_the_message_cannot_be_shown(String standardError, String level)
      throws Exception {
    var server = new EmbeddedServer(directory);
    var shell = Files.writeString(directory.resolve("run"), "exec \"$@\" " + standardError + "\n");
    try (var receiver = new Receiver();
        var process =
            server.start(
                server
                    .command(receiver)
                    .option(server.logging(HANDLER, ".level=" + level))
                    .under("/bin/sh", shell.toString()))) {
      Wait.until(() -> Files.readString(process.ledger()).contains("it could not be shown"));
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  /** The log's file is the pipe of a container's console, or the file that gets the console. */
  @ParameterizedTest
  @ValueSource(strings = {"2>&1 | cat", ">>/dev/stdout 2>&1"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/proc")
  void shows_each_text_once_if_the_log_file_is_the_console(String redirection) throws Exception {
    var server = new EmbeddedServer(directory);
    // The JDK's handler creates a lock file beside its file, which must not be in /dev.
    var link = Files.createSymbolicLink(directory.resolve("server.log"), Path.of("/dev/stdout"));
    var logging =
        server.logging(
            "handlers=java.util.logging.FileHandler",
            ".level=INFO",
            "java.util.logging.FileHandler.append=true",
            "java.util.logging.FileHandler.formatter=java.util.logging.SimpleFormatter",
            "java.util.logging.FileHandler.pattern=" + link);
    try (var receiver = new Receiver();
        var process =
            server.start(
                server
                    .command(receiver)
                    .option(logging)
                    .under("/bin/sh", "-c", "\"$@\" " + redirection, "sh"))) {
      receiver.awaitAny();
      // The pipe's reader may lag behind the message.
      process.awaitOnConsole("Sending usage telemetry");

      assertThat(process.console())
          .containsOnlyOnce("collects usage data")
          // The name of the level before the colon depends on the language.
          .containsPattern("\\S: Sending usage telemetry")
          .doesNotContain("\nSending usage telemetry");
    }
  }

  @Test
  void shows_the_disclosure_only_once() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.start(server.command(receiver).option(server.logging(HANDLER, ".level=INFO")))) {
      receiver.awaitNext(
          """
          {configuration: {connectorCount: 1, enableAjp: false}, webApplications: {runningCount: 1}}
          """);
      assertThat(process.err()).containsOnlyOnce("\nTelemetry\n---------\n");
    }
  }
}
