package dev.usagetelemetry.it.assertion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * Tests a server that logs only warnings, so that the agent can show messages only on standard
 * error. One start tries both cases. At first a program reads standard error, and every message
 * that is sent must be there. Then that program ends, every write fails, and nothing may be sent.
 *
 * @param pipe receives standard error
 * @param reader copies the pipe to the file until it is ended
 * @param shown everything that has been on standard error
 */
public record WarningsOnly(Path pipe, Process reader, Path shown) implements AutoCloseable {

  private static final String NOT_SHOWN = "\"not sent: it could not be shown\"";

  /**
   * Starts a server. Checks that a message that arrives is on standard error, and that none arrives
   * once nobody reads that.
   *
   * @param server logs warnings only
   */
  public static void assertShownOrNotSent(Path directory, RealServer server) throws IOException {
    try (var receiver = server.receiver();
        var warnings = in(directory)) {
      warnings.assertShownOrNotSent(server.command(), receiver);
    }
  }

  /** Starts the reader, which waits for the server. */
  private static WarningsOnly in(Path directory) throws IOException {
    var pipe = directory.resolve("standard-error");
    new JavaCommand(directory).program(Path.of("mkfifo"), pipe.toString()).succeed();
    var shown = directory.resolve("standard-error.txt");
    var reader = new ProcessBuilder("cat", pipe.toString()).redirectOutput(shown.toFile()).start();
    return new WarningsOnly(pipe, reader, shown);
  }

  private void assertShownOrNotSent(JavaCommand command, Receiver receiver) throws IOException {
    var shell = Files.writeString(pipe.resolveSibling("run"), "exec \"$@\" 2>" + pipe + "\n");
    try (var process =
        command
            .agent("first-report=PT1S,interval=PT2S,endpoint=" + receiver.url())
            .keepingLedger()
            .under("/bin/sh", shell.toString())
            .start()) {
      awaitWhileAlive(process, "a message", () -> !receiver.bodies().isEmpty());
      assertShown(receiver);

      reader.destroy();
      var before = receiver.bodies().size();
      awaitWhileAlive(
          process, "the first message that could not be shown", () -> notShown(process) >= 1);
      var after = receiver.bodies().size();
      assertThat(after).as("messages already on their way").isLessThanOrEqualTo(before + 1);
      awaitWhileAlive(
          process, "two more messages that could not be shown", () -> notShown(process) >= 3);
      assertThat(receiver.bodies()).as("messages that nobody could see").hasSize(after);
    }
  }

  private void assertShown(Receiver receiver) {
    var message = Receiver.parse(receiver.bodies().get(0));
    Wait.patiently("the disclosure and the message on standard error")
        .untilAsserted(() ->
            assertThat(standardError())
                .containsOnlyOnce("\nTelemetry\n---------\n")
                .contains("Sending usage telemetry to " + receiver.url())
                .contains("\"uptime\": \"" + message.at("/uptime").asString() + "\""));
  }

  private String standardError() throws IOException {
    return new String(Files.readAllBytes(shown), UTF_8);
  }

  /** How many messages were not sent because nobody could see them, as the ledger says. */
  private static long notShown(JavaProcess process) throws IOException {
    var ledger = process.ledger();
    return Files.exists(ledger)
        ? Files.readString(ledger).lines().filter(line -> line.contains(NOT_SHOWN)).count()
        : 0;
  }

  /** Waits as long as a server may take to start, or until it ends. */
  private void awaitWhileAlive(JavaProcess process, String what, Callable<Boolean> holds)
      throws IOException {
    try {
      Wait.until(what, () -> !process.isAlive() || holds.call());
      assertThat(process.isAlive()).as("alive").isTrue();
    } catch (Throwable never) {
      throw new AssertionError(what + ": " + process.console() + standardError(), never);
    }
  }

  @Override
  public void close() {
    reader.destroyForcibly();
  }
}
