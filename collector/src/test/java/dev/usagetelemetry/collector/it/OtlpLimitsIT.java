package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import com.google.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Sends what is past the limits of OTLP to a collector with the heap of its recipe. */
@Tag("full")
class OtlpLimitsIT {

  private static final String PROTOBUF = "application/x-protobuf";
  private static final String JSON = "application/json";
  private static final int MIB = 1 << 20;
  private static final List<String> ENDS_IF_FULL =
      List.of("JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir Path temporary;

  private record Case(String type, ByteString packed, int status, String reason) {}

  private static List<Case> cases() throws IOException {
    var deep = ByteString.EMPTY;
    for (var level = 0; level < 20_000; level++) {
      deep = field(5, field(1, deep));
    }
    var emptyAttributes = repeated(field(6, ByteString.EMPTY), MIB / 2 - 1);
    var logs = "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[%s]}]}]}";
    return List.of(
        new Case(PROTOBUF, repeated(gzip(new byte[16 * MIB]), 256), 413, "when unpacked"),
        protobuf(ours(repeated(field(2, ByteString.EMPTY), 9 * MIB)), 413, "100,000"),
        protobuf(repeated(field(1, ByteString.EMPTY), 9 * MIB), 413, "100,000"),
        protobuf(ours(field(2, field(5, deep))), 400, "100 levels"),
        protobuf(repeated(ByteString.copyFrom(new byte[] {0x13}), MIB), 400, "100 levels"),
        protobuf(ours(field(2, repeated(emptyAttributes, 19))), 413, "a record is longer"),
        protobuf(ours(repeated(field(2, emptyAttributes), 19)), 404, "unknown product"),
        protobuf(ours(repeated(field(2, ByteString.EMPTY), 10_001)), 413, "10,000 messages"),
        json(logs.formatted("{},".repeat(6 * MIB) + "{}"), 413, "100,000"),
        json(logs.formatted("{\"a\":".repeat(MIB)), 400, "levels deep"),
        json("[" + "{},".repeat(MIB) + "{}]", 400, "500,000"),
        json("[" + "{},".repeat(6 * MIB) + "{}]", 413, "longer than"));
  }

  @Test
  void each_is_refused_with_its_cause_and_many_at_once_do_not_fill_the_heap() throws Exception {
    var cases = cases();
    try (var collector = RunningCollector.start(ENDS_IF_FULL, temporary.resolve("data"))) {
      for (var each : cases) {
        var before = collector.processorTime();
        var answer = post(collector, each).join();
        assertThat(reason(answer, each.type())).contains(each.reason());
        assertThat(answer.statusCode()).as(each.reason()).isEqualTo(each.status());
        assertThat(collector.processorTime().minus(before))
            .as(each.reason())
            .isLessThan(Duration.ofSeconds(5));
      }

      var atOnce = Stream.of(cases, cases, cases).flatMap(List::stream).toList();
      var answers = atOnce.stream().map(each -> post(collector, each)).toList();
      for (var i = 0; i < atOnce.size(); i++) {
        assertThat(answers.get(i).join().statusCode()).isIn(atOnce.get(i).status(), 503);
      }
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> collector.post("kafka", Nodes.message(UUID.randomUUID())).status() == 204);
      assertThat(collector.log()).doesNotContain("ERROR", "Exception");
    }
  }

  @Test
  void a_relay_that_sends_too_often_is_asked_to_wait_no_longer_than_it_will() throws Exception {
    var empty = protobuf(ByteString.EMPTY, 200, "");
    try (var collector = RunningCollector.start(temporary.resolve("data"), "--per-address", "1")) {
      var refused =
          Stream.generate(() -> post(collector, empty).join())
              .limit(30)
              .filter(answer -> answer.statusCode() == 429)
              .toList();
      assertThat(refused).hasSizeGreaterThan(20);
      for (var answer : refused) {
        assertThat(reason(answer, PROTOBUF)).contains("too many");
        assertThat(answer.headers().firstValueAsLong("Retry-After").orElseThrow())
            .isBetween(20L, 60L);
      }
    }
  }

  private CompletableFuture<HttpResponse<byte[]>> post(RunningCollector collector, Case sent) {
    var request =
        HttpRequest.newBuilder(collector.uri("/v1/logs"))
            .headers("Content-Type", sent.type(), "Content-Encoding", "gzip")
            .timeout(Duration.ofMinutes(2))
            .POST(HttpRequest.BodyPublishers.ofByteArray(sent.packed().toByteArray()));
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static String reason(HttpResponse<byte[]> answer, String type) throws IOException {
    assertThat(answer.headers().firstValue("Content-Type")).contains(type);
    return type.equals(PROTOBUF)
        ? Status.parseFrom(answer.body()).getMessage()
        : JsonMapper.shared().readTree(answer.body()).path("message").stringValue();
  }

  private static Case protobuf(ByteString body, int status, String reason) throws IOException {
    return new Case(PROTOBUF, gzip(body.toByteArray()), status, reason);
  }

  private static Case json(String body, int status, String reason) throws IOException {
    return new Case(JSON, gzip(body.getBytes(UTF_8)), status, reason);
  }

  /** A request with these records in the agent's scope. */
  private static ByteString ours(ByteString records) throws IOException {
    var scope = field(1, field(1, ByteString.copyFromUtf8("dev.usagetelemetry")));
    return field(1, field(2, scope.concat(records)));
  }

  /** Written by hand: the generated classes cannot build what is this deep or this large. */
  private static ByteString field(int number, ByteString value) throws IOException {
    var head = new byte[10];
    var out = CodedOutputStream.newInstance(head);
    out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(value.size());
    return ByteString.copyFrom(Arrays.copyOf(head, out.getTotalBytesWritten())).concat(value);
  }

  private static ByteString repeated(ByteString part, int times) {
    return ByteString.copyFrom(part.toString(ISO_8859_1).repeat(times), ISO_8859_1);
  }

  private static ByteString gzip(byte[] body) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(body);
    }
    return ByteString.copyFrom(bytes.toByteArray());
  }
}
