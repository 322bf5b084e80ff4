package dev.usagetelemetry.transmit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.notice.NoticeResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(Wait.TIMEOUT_SECONDS)
class NoticesInAnAnswerTest {

  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final Outcome WITHOUT_NOTICES = new Outcome.Delivered();

  @ParameterizedTest
  @EnumSource(Format.class)
  void come_in_each_format_however_the_body_is_framed(Format format) throws Exception {
    var chunks = new StringBuilder();
    NoticeResponse.TEXT
        .lines()
        .forEach(
            line -> chunks.append(Integer.toHexString(line.length()) + "\r\n" + line + "\r\n"));
    for (var answer :
        List.of(
            OK
                + "Content-Length: "
                + NoticeResponse.TEXT.length()
                + "\r\n\r\n"
                + NoticeResponse.TEXT,
            OK + "\r\n" + NoticeResponse.TEXT,
            OK + "Transfer-Encoding: chunked\r\n\r\n" + chunks + "0\r\n\r\n")) {
      var outcome = Sending.of(message(format).askingForNotices()).answeredBy(answer);
      assertThat(((Outcome.Delivered) outcome).notices().orElseThrow().advisories()).hasSize(3);
    }
  }

  @Test
  void are_neither_asked_for_nor_read_unless_they_are_turned_on() throws Exception {
    var endpoint = Endpoint.of("http://127.0.0.1/");
    var message = message(Format.JSON);
    assertThat(message.request(endpoint)).asString().doesNotContain("Notices");
    assertThat(message.askingForNotices().request(endpoint))
        .asString()
        .contains("\r\nUsage-Telemetry-Notices: true\r\n");
    assertThat(Sending.of(message).answeredBy(OK + "\r\n" + NoticeResponse.TEXT))
        .isEqualTo(WITHOUT_NOTICES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Transfer-Encoding: chunked\r\n", "Content-Length: 99999999999\r\n"})
  void an_endless_answer_is_cut_off_and_the_message_counts_as_sent(String field) throws Exception {
    try (var endless =
        new ScriptedServer(socket -> {
          ScriptedServer.readHead(socket.getInputStream());
          ScriptedServer.write(socket, OK + field + "\r\n");
          while (true) {
            ScriptedServer.write(socket, "1000\r\n" + " ".repeat(0x1000) + "\r\n");
          }
        })) {
      assertThat(Sending.of(message(Format.JSON).askingForNotices()).to(endless.url()))
          .isEqualTo(WITHOUT_NOTICES);
      assertThat(endless.connections).hasSize(1);
    }
  }

  /** It never ends by itself, so only the attempt's deadline lets this test return. */
  @Test
  void a_stalled_answer_ends_with_the_attempt_and_the_message_counts_as_sent() throws Exception {
    try (var stalled =
        new ScriptedServer(socket -> {
          ScriptedServer.readHead(socket.getInputStream());
          ScriptedServer.write(socket, OK + "\r\n" + NoticeResponse.TEXT.substring(0, 99));
          socket.getInputStream().readAllBytes();
        })) {
      var asking = message(Format.JSON).askingForNotices();
      var briefly = new Sending(Sending.BRIEFLY.atMost(), Sending.NO_PROXY, new Tls(), asking);
      // On a busy machine, not even the status may come in that time.
      Wait.patiently().until(() -> briefly.to(stalled.url()).equals(WITHOUT_NOTICES));
      Wait.patiently().until(() -> Sending.agentThreads().isEmpty());
    }
  }

  @Test
  void a_person_fetches_them_with_nothing_but_the_products_id() throws Exception {
    var head = new CompletableFuture<String>();
    try (var server =
        new ScriptedServer(socket -> {
          head.complete(ScriptedServer.readHead(socket.getInputStream()));
          ScriptedServer.write(socket, OK + "\r\n" + NoticeResponse.TEXT);
        })) {
      var outcome =
          Sending.MESSAGE
              .transmission()
              .fetch(Endpoint.of(server.url()), new NoticeRequest("kafka", List.of()));
      assertThat(((Outcome.Delivered) outcome).notices()).isPresent();
      assertThat(head.join().lines())
          .containsExactly(
              "GET / HTTP/1.1",
              "Host: 127.0.0.1:" + server.port(),
              "User-Agent: usage-telemetry-agent",
              "Usage-Telemetry-Product: kafka",
              "Usage-Telemetry-Notices: true",
              "Connection: close",
              "Accept-Encoding: identity",
              "");
    }
  }

  private static Payload message(Format format) {
    return new Payload(format, "kafka", "{}", List.of(), UUID.randomUUID(), false, null);
  }
}
