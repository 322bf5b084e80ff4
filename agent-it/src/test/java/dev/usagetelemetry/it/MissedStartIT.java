package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent finds the server's classes, but waits a minute for its start and never sees it. */
@Tag("full")
class MissedStartIT {

  @TempDir Path directory;

  /** The profile mistypes the start method. Another profile must not report instead. */
  @Test
  void a_vendor_jar_sends_nothing_if_it_missed_the_server_start() throws Exception {
    var profile =
        Files.writeString(
            directory.resolve("shop.json"),
            """
            {
              "id": "shop", "product": "Shop",
              "capture": {
                "server": {
                  "on": "exit of org.apache.catalina.startup.Tomcat.startUp()", "means": "started"
                }
              },
              "message": { "shop": { "one": { "number": "1" } } }
            }
            """);
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver()) {
      var jar = directory.resolve("shop.jar");
      AgentTool.in(directory).succeed("brand %s --set company=C --profile %s", jar, profile);
      try (var process =
          server.start(
              new JavaCommand(directory)
                  .agent(jar, EmbeddedServer.reportingTo(receiver))
                  .variable("SHOP_TELEMETRY_OPTOUT", "true"))) {
        process.awaitOnConsole(
            "Usage telemetry: Shop is in this JVM, but the agent did not see it start: nothing");
        assertThat(process.err()).doesNotContain("---------");
        assertThat(receiver.bodies()).isEmpty();
      }
    }
  }
}
