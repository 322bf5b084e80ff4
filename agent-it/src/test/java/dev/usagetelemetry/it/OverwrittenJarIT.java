package dev.usagetelemetry.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade with {@code cp} writes over the jar that a running server has open. */
@Tag("full")
class OverwrittenJarIT {

  private static final String LINE =
      "Usage telemetry: the agent's jar was overwritten while this JVM used it. Restart the"
          + " server.\n";

  @TempDir Path directory;

  @Test
  void the_agent_says_so_once_and_status_says_so_too() throws Exception {
    var jar = Files.copy(Built.agent(), directory.resolve("agent.jar"));
    var server = new EmbeddedServer(directory);
    var command =
        new JavaCommand(directory).agent(jar, "first-report=PT3S,interval=PT1S").keepingLedger();
    try (var process = server.start(command)) {
      Files.write(jar, anotherVersion());
      // An upgrade comes later than the first seconds of a server.
      Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(10)));

      Wait.until(() -> process.err().contains(LINE));
      var status = AgentTool.in(directory).run("status", process.pidOfJvm());
      assertThat(status.out())
          .as(status.err())
          .contains("its jar was overwritten while this JVM used it. Restart the server.");
      // Newer JDKs warn on the server's console when "status" attaches.
      var printed = process.err();
      // Three more messages would have been due.
      SECONDS.sleep(3);
      assertThat(process.err()).isEqualTo(printed).containsOnlyOnce(LINE).doesNotContain("Error");
    }
  }

  /** The same files at other places. */
  private static byte[] anotherVersion() throws IOException {
    var bytes = new ByteArrayOutputStream();
    bytes.write(new byte[5_000]);
    bytes.write(Files.readAllBytes(Built.agent()));
    return bytes.toByteArray();
  }
}
