package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.server.Access;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token that is being changed, and the names of services without a password. */
@Tag("full")
class SecretsIT {

  @TempDir Path data;

  @Test
  void the_old_and_the_new_token_work_at_once_and_nothing_else() throws Exception {
    var variables = List.of(Access.TOKEN + "=new,token\n", Access.OLD_TOKEN + "=old-token\r\n");
    try (var collector = RunningCollector.start(variables, data)) {
      Function<String, Integer> status =
          token ->
              collector
                  .post(
                      "kafka", Nodes.message(UUID.randomUUID()), "Authorization", "Bearer " + token)
                  .status();

      assertThat(Stream.of("new,token", "new", "other").map(status)).containsExactly(204, 401, 401);
      assertThat(collector.log()).doesNotContain(Access.OLD_TOKEN);
      assertThat(Stream.of("old-token", "old-token").map(status)).containsOnly(204);
      assertThat(collector.log())
          .containsOnlyOnce("still sends " + Access.OLD_TOKEN)
          .doesNotContain("old-token");
    }
  }

  @Test
  void without_a_password_services_are_named_only_at_a_loopback_host() throws Exception {
    try (var collector = RunningCollector.start(data, "--own-fleet")) {
      collector.post(
          "kafka", Nodes.message(UUID.randomUUID()), "Usage-Telemetry-Service", "payroll");

      for (var host : List.of("localhost", "LOCALHOST:8321", "127.0.0.1:80", "[::1]:8321")) {
        assertThat(get(collector, "/figures.json HTTP/1.1", host)).as(host).contains("payroll");
      }
      for (var host :
          List.of("telemetry.example.com", "127.0.0.1.example.com", "localhost.example.com")) {
        for (var path : List.of("/", "/figures.json", "/figures.txt")) {
          assertThat(get(collector, path + " HTTP/1.1", host))
              .as(host)
              .contains(" 403 ")
              .doesNotContain("payroll");
        }
        assertThat(get(collector, "/health HTTP/1.1", host)).contains(" 200 ");
      }
      assertThat(get(collector, "/figures.json HTTP/1.0", "127.0.0.1"))
          .as("nginx's default")
          .contains(" 403 ");
    }
  }

  private static String get(RunningCollector collector, String target, String host)
      throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), collector.port())) {
      socket
          .getOutputStream()
          .write(
              "GET %s\r\nHost: %s\r\nConnection: close\r\n\r\n"
                  .formatted(target, host)
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
