package dev.usagetelemetry.it;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.Nginx;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe for nginx, with only its addresses and its certificate replaced. */
@Tag("full")
@Tag("any-jdk")
class NginxRecipeIT {

  @TempDir Path directory;

  private final int port = Ports.free(1).get(0);

  @Test
  void each_sender_has_a_limit_of_its_own_and_an_own_fleet_stays_closed() throws Exception {
    Certificate.export(Certificate.createIn(directory));
    // The senders are on loopback too, all of which is trusted by default.
    var proxy = "--trusted-proxies=127.0.0.1";
    try (var collector = CollectorJar.start(directory, "--per-address=3", "--own-fleet", proxy);
        var nginx = Nginx.start(directory, recipe(collector))) {
      Wait.until("nginx", () -> !nginx.isAlive() || status(1, "health").equals("200"));

      for (var sender = 2; sender < 8; sender++) {
        assertThat(status(sender, "kafka", "--data", messageOfANewNode()))
            .as(nginx.console())
            .isEqualTo("204");
      }
      var answers = new ArrayList<String>();
      for (var attempt = 0; attempt < 7; attempt++) {
        answers.add(
            status(
                9,
                "kafka",
                "--data",
                messageOfANewNode(),
                "--header",
                "X-Forwarded-For: 192.0.2." + attempt));
      }
      assertThat(answers).as("a sender that names other addresses").contains("429");
      assertThat(status(1, "figures.json")).isEqualTo("401");
    }
  }

  private String recipe(CollectorJar collector) throws IOException {
    return Files.readString(Built.documents().resolve("recipes/collector.nginx"))
        .replace("listen 443", "listen 127.0.0.1:" + port)
        .replace("127.0.0.1:8321", URI.create(collector.url()).getAuthority())
        .replace("/etc/ssl/telemetry/fullchain.pem", directory.resolve("authority.pem").toString())
        .replace("/etc/ssl/telemetry/key.pem", directory.resolve("key.pem").toString());
  }

  private String status(int sender, String path, String... options) throws IOException {
    return new JavaCommand(directory)
        .program(
            Path.of("curl"),
            "--silent",
            "--insecure",
            "--output",
            "answer",
            "--write-out",
            "%{http_code}")
        .argument("--interface", "127.0.0." + sender, "https://127.0.0.1:" + port + "/" + path)
        .argument(options)
        .run()
        .out();
  }
}
