package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(240)
class MessageReceiverTest {

  private static final String MESSAGE = "{\"version\":\"1.0\",\"cluster\":{\"size\":3}}";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Path file;
  @AutoClose private final MessageReceiver receiver;

  MessageReceiverTest(@TempDir Path folder) throws Exception {
    file = folder.resolve("messages.json");
    var sink = new MessageSink(new PrintWriter(printed, true, UTF_8), file);
    receiver = MessageReceiver.start(0, sink);
  }

  @Test
  void a_message_is_printed_indented_and_appended_as_one_line() throws Exception {
    assertThat(request("POST", "", MESSAGE)).startsWith("HTTP/1.1 204");
    assertThat(request("POST", "", MESSAGE.replace(",", ",\n "))).startsWith("HTTP/1.1 204");

    assertThat(file).content(UTF_8).isEqualTo(MESSAGE + "\n" + MESSAGE + "\n");
    assertThat(CommandRun.text(printed))
        .startsWith(
            """
            {
              "version": "1.0",
              "cluster": {
                "size": 3
              }
            }
            """);
  }

  @Test
  void takes_the_message_out_of_a_cloud_event() throws Exception {
    var event = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/a\",\"data\":" + MESSAGE + "}";

    assertThat(request("POST", "", event)).startsWith("HTTP/1.1 204");
    assertThat(file).content(UTF_8).isEqualTo(MESSAGE + "\n");
  }

  @Test
  void takes_the_message_out_of_an_otlp_record_and_checks_it_like_any_other() throws Exception {
    var logs =
        """
        {"resourceLogs": [{"scopeLogs": [{"logRecords": [{"body": {"kvlistValue": {"values": [
          {"key": "version", "value": {"stringValue": "1.0"}},
          {"key": "cluster", "value": {"kvlistValue": {"values": [
            {"key": "size", "value": {"intValue": "3"}},
            {"key": "tls", "value": {"boolValue": false}}]}}}]}}}]}]}]}
        """;

    assertThat(request("POST", "", logs)).startsWith("HTTP/1.1 200").endsWith("{}");
    assertThat(request("POST", "", logs.replace("1.0", "free text"))).startsWith("HTTP/1.1 400");
    assertThat(request("POST", "", logs.replace("3", "many"))).startsWith("HTTP/1.1 400");
    assertThat(request("POST", "", "{\"resourceLogs\": []}")).startsWith("HTTP/1.1 400");
    assertThat(file).content(UTF_8).isEqualTo(MESSAGE.replace("3", "3,\"tls\":false") + "\n");
  }

  /** The size is that of the body, which has blanks after the message. */
  @ParameterizedTest
  @CsvSource({
    "POST, X-Other: y, 65536, 204",
    "POST, X-Other: y, 65537, 413",
    "GET, X-Other: y, 0, 405",
    "POST, X-Other: y, 0, 400",
    "POST, Origin: https://example.org, 99, 403",
    "POST, Origin: null, 99, 403",
    "POST, Origin: http://localhost:1, 99, 403",
    "POST, Origin: http://127.0.0.1:PORT, 99, 204",
    "POST, Origin: http://localhost:PORT, 99, 204",
  })
  void keeps_only_a_message_that_no_page_of_another_site_has_posted(
      String method, String field, int size, int status) throws Exception {
    var body = size == 0 ? "" : MESSAGE + " ".repeat(size - MESSAGE.length());
    var port = Integer.toString(receiver.address().getPort());

    assertThat(request(method, field.replace("PORT", port) + "\r\n", body))
        .startsWith("HTTP/1.1 " + status)
        .contains(status == 405 ? "Allow: POST" : "");
    assertThat(printed.toString(UTF_8).isEmpty()).isEqualTo(status != 204);
    assertThat(Files.size(file) == 0).isEqualTo(status != 204);
  }

  @Test
  void tells_the_sender_what_is_wrong() throws Exception {
    assertThat(request("POST", "", "{\"host\":\"Example\"}"))
        .startsWith("HTTP/1.1 400")
        .endsWith("\r\n\r\nthe message has neither \"version\" nor \"uptime\"\n");
  }

  @Test
  void does_not_acknowledge_a_message_that_cannot_be_written() throws Exception {
    Files.delete(file);
    Files.createDirectory(file);

    assertThat(request("POST", "", MESSAGE)).startsWith("HTTP/1.1 500");
  }

  @Test
  void slow_senders_do_not_block_others() throws Exception {
    var slow = new ArrayList<Socket>();
    try {
      for (var i = 0; i < 20; i++) {
        slow.add(connect("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 99\r\n\r\n{"));
      }
      assertThat(request("POST", "", MESSAGE)).startsWith("HTTP/1.1 204");
    } finally {
      for (var socket : slow) {
        socket.close();
      }
    }
  }

  @Test
  void listens_only_on_the_loopback_address() {
    assertThat(receiver.address()).hasScheme("http").hasHost("127.0.0.1");
  }

  /** The whole response. */
  private String request(String method, String field, String body) throws IOException {
    var head = "%s / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n%sContent-Length: %s\r\n\r\n%s";
    try (var socket = connect(head.formatted(method, field, body.length(), body))) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private Socket connect(String text) throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), receiver.address().getPort());
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return socket;
  }
}
