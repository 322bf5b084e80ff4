package dev.usagetelemetry.transmit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.usagetelemetry.Wait;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.transmit.Failure.Kind;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsPartialSuccess;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers as an OpenTelemetry server may, with the classes that the project publishes. */
@Timeout(Wait.TIMEOUT_SECONDS)
class OtlpResponseTest {

  private static final Sending RECORD =
      Sending.of(new Payload(Format.OTLP, "", "{}", List.of(), UUID.randomUUID(), false, null));

  @Test
  void a_rejected_record_counts_as_failed_and_is_not_sent_again() throws Exception {
    var body = body(1);
    var half = body.indexOf("rejected") + 3;
    var chunks = chunk(body.substring(0, half)) + chunk(body.substring(half)) + "0\r\n\r\n";

    for (var answer :
        List.of(
            ok("Content-Length: " + body.length(), body),
            ok("Connection: close", body),
            ok("Transfer-Encoding: chunked", chunks))) {
      assertThat(RECORD.answeredBy(answer))
          .isEqualTo(Sending.failedForGood(Failure.of(Kind.RECORD_REJECTED)));
    }
  }

  @Test
  void an_accepted_record_is_delivered() throws Exception {
    for (var body : List.of("", "{}", "{\"partialSuccess\":{}}", body(0))) {
      assertThat(RECORD.answeredBy(ok("Content-Length: " + body.length(), body)))
          .isEqualTo(new Outcome.Delivered());
    }
  }

  /** Another attempt would store the record twice. */
  @Test
  void a_body_that_never_comes_does_not_undo_the_status() throws Exception {
    try (var silent =
        new ScriptedServer(socket -> {
          ScriptedServer.readHead(socket.getInputStream());
          ScriptedServer.write(socket, ok("Content-Length: 100", "{"));
          socket.getInputStream().readAllBytes();
        })) {
      var briefly =
          new Sending(Sending.BRIEFLY.atMost(), RECORD.proxies(), RECORD.tls(), RECORD.payload());
      // On a busy machine, not even the status may come in that time.
      Wait.patiently().until(() -> briefly.to(silent.url()), new Outcome.Delivered()::equals);
    }
  }

  private static String body(int rejected) throws Exception {
    return JsonFormat.printer()
        .print(
            ExportLogsServiceResponse.newBuilder()
                .setPartialSuccess(
                    ExportLogsPartialSuccess.newBuilder()
                        .setRejectedLogRecords(rejected)
                        .setErrorMessage("too old")));
  }

  private static String ok(String field, String body) {
    return "HTTP/1.1 200 OK\r\n" + field + "\r\n\r\n" + body;
  }

  private static String chunk(String text) {
    return Integer.toHexString(text.getBytes(UTF_8).length) + "; a=b\r\n" + text + "\r\n";
  }
}
