package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.server.Access;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token that is being changed, and the password that protects the names of services. */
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
  void without_the_variable_only_the_printed_password_opens_the_services() throws Exception {
    String password;
    try (var collector = RunningCollector.start(data, "--own-fleet")) {
      password = collector.printedPassword().orElseThrow();
      collector.post(
          "kafka", Nodes.message(UUID.randomUUID()), "Usage-Telemetry-Service", "payroll");

      for (var path : List.of("/", "/index.html", "/figures.json", "/figures.txt")) {
        // A plain proxy_pass of nginx sends exactly this request.
        assertThat(get(collector, path + " HTTP/1.1", "127.0.0.1:" + collector.port()))
            .contains(" 401 ", Access.PASSWORD, "printed it at its start")
            .doesNotContain("payroll", password);
        assertThat(collector.get(path)).contains("payroll").doesNotContain(password);
      }
      assertThat(get(collector, "/metrics HTTP/1.1", "localhost")).contains(" 401 ");
      assertThat(get(collector, "/health HTTP/1.1", "localhost")).contains(" 200 ");
      assertThat(collector.log()).containsOnlyOnce(password);
    }
    try (var collector = RunningCollector.start(data, "--own-fleet")) {
      assertThat(collector.printedPassword().orElseThrow()).hasSize(32).isNotEqualTo(password);
    }
  }

  @Test
  void a_given_password_is_never_printed_or_replaced() throws Exception {
    var variables = List.of(Access.PASSWORD + "=s3cret");
    try (var collector = RunningCollector.start(variables, data, "--own-fleet")) {
      assertThat(collector.log()).doesNotContain("s3cret", "password");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"store", "intake"})
  void the_commands_for_kafka_make_a_password_too(String name) throws Exception {
    try (var mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var topic = "kafka:127.0.0.1:" + mute.getLocalPort() + "/telemetry";
      var command = RunningCollector.jar(name, "--own-fleet", "--port=0");
      command.addAll(
          name.equals("store")
              ? List.of("--from", topic, "--data=" + data)
              : List.of("--to", topic));
      var collector = RunningCollector.start(new ProcessBuilder(command));
      try {
        assertThat(get(collector, "/figures.json HTTP/1.1", "127.0.0.1")).contains(" 401 ");
        assertThat(get(collector, "/metrics HTTP/1.1", "127.0.0.1")).contains(" 401 ");
        assertThat(collector.get("/metrics")).contains("telemetry_");
      } finally {
        collector.kill();
      }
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
