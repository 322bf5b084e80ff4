package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that starts in the background and drops its options before it is up. */
@Tag("full")
class AsynchronousStartIT {

  private static final String PROGRAM =
      """
      package later;

      import java.util.Scanner;
      import java.util.concurrent.CompletableFuture;
      import java.util.concurrent.CompletionStage;

      class Server {
        private record Options(int workers, String mode) {}

        private Options options = new Options(8, "FAST");

        CompletionStage<String> start(CompletableFuture<String> up) {
          return up;
        }

        public static void main(String[] args) throws Exception {
          var server = new Server();
          var failed = new CompletableFuture<String>();
          server.start(failed);
          failed.completeExceptionally(new IllegalStateException("the port is taken"));
          var up = new CompletableFuture<String>();
          server.start(up);
          server.options = null;
          System.gc();
          System.out.println("asked to start");
          var in = new Scanner(System.in);
          in.nextLine();
          up.complete("2.4.1");
          in.nextLine();
        }
      }
      """;

  private static final String PROFILE =
      """
      {
        "id": "later",
        "product": "Later",
        "capture": {
          "version": {
            "on": "exit of later.Server.start(..)", "take": "return", "if": "return completes",
            "means": "started"
          },
          "workers": { "on": "exit of later.Server.start(..)", "take": "this.options.workers" },
          "slow": {
            "on": "exit of later.Server.start(..)", "take": "this.options.workers",
            "if": "this.options.mode = 'SLOW'"
          }
        },
        "message": {
          "version": { "version": "version" },
          "configuration": { "workerCount": { "number": "workers" }, "slow": { "flag": "slow exists" } }
        }
      }
      """;

  @TempDir Path directory;

  @Test
  void waits_for_the_start_future_but_captures_options_early() throws Exception {
    var folder = Files.createDirectory(directory.resolve("later"));
    var source = Files.writeString(folder.resolve("Server.java"), PROGRAM);
    var profile = Files.writeString(directory.resolve("later.json"), PROFILE);
    try (var receiver = new Receiver();
        var process =
            new JavaCommand(directory)
                .program(Built.jdk().resolve("bin/java"), source.toString())
                .agent("profiles=" + profile + "," + EmbeddedServer.reportingTo(receiver))
                .start()) {
      process.awaitOnConsole("asked to start");
      assertThat(process.err()).doesNotContain("elemetry\n-");
      process.say("complete");
      var message = receiver.awaitAny();
      assertThat(message.at("/version").asString()).isEqualTo("2.4.1");
      assertThat(message.at("/configuration/workerCount").asInt()).isEqualTo(8);
      assertThat(message.at("/configuration/slow").asBoolean(true)).isFalse();
      process.say("end");
      assertThat(process.awaitExit()).isZero();
    }
  }
}
