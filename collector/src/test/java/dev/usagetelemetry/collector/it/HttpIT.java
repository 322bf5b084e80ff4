package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what clients of all kinds get from the built jar: Java's own, curl, monitors, bad ones.
 */
@Tag("full")
class HttpIT {

  @TempDir static Path temporary;
  private static RunningCollector collector;
  private final HttpClient client = HttpClient.newHttpClient();

  @BeforeAll
  static void start() throws IOException {
    collector = RunningCollector.start(temporary.resolve("data"));
  }

  /** Fails if it does not end with 0. */
  @AfterAll
  static void stop() throws IOException {
    collector.close();
  }

  private HttpResponse<String> send(String path, String method, byte[] body, String... headers)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(collector.uri(path))
            .method(method, BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  void aTakenPortEndsItWithOneLine() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var port = String.valueOf(taken.getLocalPort());
      var data = temporary.resolve("other").toString();
      var result = RunningCollector.attempt("run", "--data", data, "--port", port);
      assertThat(result.status()).isEqualTo(1);
      assertThat(result.said())
          .matches("run: cannot listen on 127\\.0\\.0\\.1, port " + port + ": [^\n]*\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json", "application/x-www-form-urlencoded", "text/plain"})
  void theTypeOfAMessageDoesNotCount(String type) throws Exception {
    var message = Nodes.message(UUID.randomUUID());
    assertThat(send("/kafka", "POST", message, "Content-Type", type).statusCode()).isEqualTo(204);
    assertThat(send("/kafka", "POST", message).statusCode()).isEqualTo(204);
  }

  @Test
  void anUploadedFileIsNoMessageAndIsNotKept() throws Exception {
    var part = "--b\r\nContent-Disposition: form-data; name=\"f\"; filename=\"m.json\"\r\n\r\n";
    var body = part + new String(Nodes.message(UUID.randomUUID()), UTF_8) + "\r\n--b--\r\n";
    var type = "multipart/form-data; boundary=b";
    assertThat(send("/kafka", "POST", body.getBytes(UTF_8), "Content-Type", type).statusCode())
        .isEqualTo(400);
    assertThat(Path.of("file-uploads")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/", "/figures.json", "/health", "/metrics", "/what-we-collect/kafka.html"})
  void whatCanBeReadAnswersMonitorsToo(String path) throws Exception {
    var read = send(path, "GET", new byte[0], "Accept", "text/plain");
    assertThat(read.statusCode()).isEqualTo(200);
    assertThat(read.body()).isNotEmpty();
    var head = send(path, "HEAD", new byte[0]);
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.body()).isEmpty();
  }

  @Test
  void aBrowserGetsThePageCompressedAndOnlyOnceWhateverItsCookies() throws Exception {
    var none = new byte[0];
    var plain = send("/", "GET", none, "Cookie", "a=" + "b".repeat(30_000));
    var packed =
        send(
            "/",
            "GET",
            none,
            "Accept-Encoding",
            "br, gzip;q=0.5",
            "Cookie",
            "a=" + "b".repeat(30_000));
    assertThat(plain.body()).contains("<h1>");
    assertThat(packed.headers().firstValue("Content-Encoding")).contains("gzip");
    assertThat(packed.body().length()).isLessThan(plain.body().length() / 2);
    var tag = plain.headers().firstValue("ETag").orElseThrow();
    assertThat(send("/", "GET", none, "If-None-Match", tag).statusCode()).isEqualTo(304);
  }

  @ParameterizedTest
  @CsvSource({
    "/index.html, 200",
    "/robots.txt, 404",
    "/favicon.ico, 404",
    "/kafka, 405",
    "/v1/logs, 405"
  })
  void onlyWhatExistsAsksForAnotherMethod(String path, int status) throws Exception {
    assertThat(send(path, "GET", new byte[0]).statusCode()).isEqualTo(status);
  }

  @Test
  void oneContinueComesBeforeTheAnswer() throws IOException {
    var message = Nodes.message(UUID.randomUUID());
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), collector.port())) {
      socket.setSoTimeout(20_000);
      var out = socket.getOutputStream();
      var head =
          """
          POST /kafka HTTP/1.1\r
          Host: x\r
          Connection: close\r
          Expect: 100-continue\r
          Content-Length: %d\r
          \r
          """;
      out.write(head.formatted(message.length).getBytes(UTF_8));
      var go = "HTTP/1.1 100 Continue\r\n\r\n";
      assertThat(new String(socket.getInputStream().readNBytes(go.length()), UTF_8)).isEqualTo(go);
      out.write(message);
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 204 ");
    }
  }

  @Test
  void tooManyOfOneAddressAre429AlsoOverHttp2AndAnotherAddressIsServed() throws Exception {
    try (var strict = RunningCollector.start(temporary.resolve("strict"), "--per-address", "1")) {
      var request =
          HttpRequest.newBuilder(strict.uri("/kafka"))
              .header("X-Forwarded-For", "192.0.2.1")
              .version(HttpClient.Version.HTTP_2)
              .POST(BodyPublishers.ofByteArray(Nodes.message(UUID.randomUUID())))
              .build();
      // Each minute has a new budget, and one may begin now.
      var refused =
          await()
              .until(
                  () -> client.send(request, BodyHandlers.ofString()),
                  it -> it.statusCode() == 429);
      assertThat(refused.version()).isEqualTo(HttpClient.Version.HTTP_2);
      var plain =
          await()
              .until(
                  () -> strict.post("kafka", new byte[] {'x'}, "X-Forwarded-For", "192.0.2.1"),
                  it -> it.status() == 429);
      assertThat(plain.retryAfter()).matches("[1-9][0-9]{1,2}");
      assertThat(strict.post("kafka", new byte[] {'x'}, "X-Forwarded-For", "192.0.2.2").status())
          .isEqualTo(400);
    }
  }

  @Test
  @Tag("full")
  void aSenderThatOffersHttp2AndWaitsFor100GetsItFirst() throws Exception {
    var curl =
        new ProcessBuilder(
                "curl",
                "--silent",
                "--include",
                "--http2",
                "--header",
                "Expect: 100-continue",
                "--data",
                "{\"version\":\"1.0\"}",
                collector.uri("/tomcat").toString())
            .start();

    assertThat(new String(curl.getInputStream().readAllBytes(), UTF_8))
        .containsSubsequence("HTTP/1.1 100 ", "HTTP/1.1 204 ");
  }

  @Test
  void whatIsTooLargeIs413() throws IOException {
    assertThat(collector.post("tomcat", new byte[513 * 1024]).status()).isEqualTo(413);
    assertThat(
            raw("POST /tomcat HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n", bomb()))
        .as("a body in chunks that does not say how long it will be")
        .contains(" 413 ");
  }

  @Test
  void anotherProductOrMethodIsNotTaken() throws IOException {
    assertThat(collector.post("nobody", Nodes.message(UUID.randomUUID())).status()).isEqualTo(404);
    assertThat(collector.post("..%2f..%2fetc", Nodes.message(UUID.randomUUID())).status())
        .isEqualTo(404);
    assertThat(raw("PUT /kafka HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n", new byte[0]))
        .contains(" 405 ");
  }

  @Test
  @Tag("full")
  void aBodyThatDripsIs408AndOthersAreServedMeanwhile() throws Exception {
    try (var slow = new Socket(InetAddress.getLoopbackAddress(), collector.port())) {
      slow.setSoTimeout(20_000);
      slow.getOutputStream()
          .write("POST /solr HTTP/1.1\r\nHost: x\r\nContent-Length: 900\r\n\r\n{".getBytes(UTF_8));
      assertThat(collector.post("zookeeper", Nodes.message(UUID.randomUUID())).status())
          .as("somebody else")
          .isNotZero();
      assertThat(new String(slow.getInputStream().readNBytes(12), UTF_8)).isEqualTo("HTTP/1.1 408");
    }
  }

  @Test
  @Tag("full")
  void tenThousandConnectionsThatSayNothingKeepNobodyWaiting() throws IOException {
    var idle = new ArrayList<SocketChannel>();
    try {
      for (var i = 0; i < 10_000; i++) {
        idle.add(
            SocketChannel.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), collector.port())));
      }
      var answer = collector.post("kafka", new byte[] {'x'});
      assertThat(answer.status()).isEqualTo(400);
    } finally {
      for (var connection : idle) {
        connection.close();
      }
    }
  }

  private static byte[] bomb() {
    return ("8000\r\n" + "a".repeat(0x8000) + "\r\n").repeat(20).getBytes(UTF_8);
  }

  private String raw(String head, byte[] body) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), collector.port())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(head.getBytes(UTF_8));
      try {
        socket.getOutputStream().write(body);
      } catch (IOException closedEarly) {
        // The collector answered before it had the whole body.
      }
      return new String(socket.getInputStream().readNBytes(16), UTF_8);
    } catch (SocketTimeoutException silent) {
      return "no answer";
    }
  }
}
