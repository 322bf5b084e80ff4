package dev.usagetelemetry.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what a ledger's page says with what a receiver has got. */
@Tag("full")
class LedgerAuditIT {

  private record Request(String day, String endpoint, String key, String body, Headers headers) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile String today = "2026-03-01";
  private volatile int status = 204;
  private volatile CompletableFuture<?> mayAnswer = CompletableFuture.completedFuture(null);
  private HttpServer receiver;

  @TempDir Path directory;

  @BeforeEach
  void startReceiver() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::take);
    receiver.start();
  }

  @AfterEach
  void stopReceiver() {
    mayAnswer.complete(null);
    receiver.stop(0);
  }

  @Test
  void the_page_has_the_receivers_messages_for_each_day_and_endpoint() throws Exception {
    serve("");
    today = "2026-03-02";
    serve(",endpoint=" + url("vendor"));
    status = 500;
    serve(",endpoint=" + url("other"));
    today = "2026-03-03";
    serve("");
    today = "2026-03-04";
    send("vendor").run();
    send("vendor").run();
    send("other").run();
    today = "2026-03-06";
    send("vendor").run();
    status = 204;
    send("vendor").succeed();
    today = "2026-03-07";
    send("vendor").succeed();

    var received = new TreeMap<String, Set<String>>();
    for (var request : requests) {
      received
          .computeIfAbsent(request.day + " " + request.endpoint, first -> new TreeSet<>())
          .add(request.key);
    }
    var counts = new TreeMap<String, Integer>();
    received.forEach((row, keys) -> counts.put(row, keys.size()));
    assertThat(counts).hasSize(5);
    assertThat(messagesThatLeftOnThePage()).isEqualTo(counts);
  }

  @Test
  void the_card_has_only_what_the_policy_of_the_sending_machine_let_go() throws Exception {
    serve("");
    var policy = Files.writeString(directory.resolve("policy"), "mode=allow\nsections=uptime");
    send("vendor").variable("USAGE_TELEMETRY_POLICY", policy.toString()).succeed();

    var shown =
        Pattern.compile("(?s)<pre>(.*?)</pre>")
            .matcher(page())
            .results()
            .map(text -> text.group(1).replace("&quot;", "\"").replaceAll("\\s", ""));
    assertThat(shown)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(requests.stream().map(Request::body).toList())
        .noneMatch(text -> text.contains("environment"));
  }

  @Test
  void the_page_names_the_header_fields_that_the_receiver_got_and_no_value() throws Exception {
    status = 400;
    var settings =
        Files.writeString(directory.resolve("settings"), "headers=X-Customer=PLANTED-bank");
    serve(",endpoint=" + url("vendor") + ",config=" + settings);
    status = 204;
    send("vendor").variable("USAGE_TELEMETRY_HEADERS", "X-Relay=PLANTED-key").succeed();

    assertThat(requests.get(0).headers()).containsKey("X-Customer").doesNotContainKey("X-Relay");
    assertThat(requests.get(1).headers()).containsKey("X-Relay").doesNotContainKey("X-Customer");
    assertThat(page())
        .contains("<dd>with the header field X-Customer</dd>")
        .containsPattern("<dd>with the header fields? X-Relay");
    for (var file : List.of("ledger", "ledger.attempts")) {
      assertThat(directory.resolve(file)).content().doesNotContain("PLANTED");
    }
  }

  @Test
  void a_second_sending_is_refused_while_the_first_runs_but_the_page_opens() throws Exception {
    serve("");
    mayAnswer = new CompletableFuture<Void>();
    try (var first = send("vendor").start()) {
      Wait.until(() -> !requests.isEmpty());
      var second = send("vendor").run();
      assertThat(second.exit()).isEqualTo(1);
      assertThat(second.err()).contains("another ledger send");
      assertThat(page()).contains("possibly left</h3>");

      mayAnswer.complete(null);
      Wait.until(() -> !first.isAlive());
    }
    send("vendor").succeed();

    assertThat(requests).extracting(Request::key).doesNotHaveDuplicates();
    assertThat(directory.resolve("ledger.sent")).doesNotExist();
  }

  /** Runs a server until the ledger has the outcome of its one message. */
  private void serve(String settings) throws IOException {
    var before = outcomes();
    var store = new EventStore(directory);
    // The retries of a failed message take a quarter of the interval at most.
    var command =
        store.command(
            "profiles="
                + EventStore.profile()
                + ",first-report=PT0.1S,interval=PT20S,ledger=ledger"
                + settings);
    try (var server = store.start(onToday(command))) {
      Wait.until(() -> outcomes() > before);
      assertThat(server.isAlive()).isTrue();
    }
  }

  private long outcomes() throws IOException {
    var ledger = directory.resolve("ledger");
    return Files.exists(ledger)
        ? Files.readAllLines(ledger).stream().filter(line -> line.contains("\"outcome\"")).count()
        : 0;
  }

  private JavaCommand send(String endpoint) {
    return onToday(
        AgentTool.in(directory).command("ledger", "send", "ledger", "--endpoint", url(endpoint)));
  }

  private JavaCommand onToday(JavaCommand command) {
    return command
        .variable("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
        .variable("TZ", "UTC")
        .variable("FAKETIME", "@" + today + " 12:00:00")
        .variable("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        .variable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  private String page() throws IOException {
    return AgentTool.in(directory).succeed("ledger view ledger");
  }

  private Map<String, Integer> messagesThatLeftOnThePage() throws IOException {
    var counts = new TreeMap<String, Integer>();
    var row = Pattern.compile("<tr><td>(http[^<]+)</td><td>(\\d+)</td>");
    for (var day :
        Pattern.compile("(?s)<section.*?<h2>(.*?)</h2>.*?</section>")
            .matcher(page())
            .results()
            .toList()) {
      row.matcher(day.group())
          .results()
          .forEach(each ->
              counts.put(day.group(1) + " " + each.group(1), Integer.valueOf(each.group(2))));
    }
    return counts;
  }

  private String url(String path) {
    return "http://127.0.0.1:" + receiver.getAddress().getPort() + "/" + path;
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      var endpoint = url(exchange.getRequestURI().getPath().substring(1));
      var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.add(new Request(today, endpoint, key, body, exchange.getRequestHeaders()));
      mayAnswer.join();
      exchange.sendResponseHeaders(status, -1);
    }
  }
}
