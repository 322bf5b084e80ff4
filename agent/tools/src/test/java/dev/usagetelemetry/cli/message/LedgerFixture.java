package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.ledger.Entry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Writes ledgers by hand, and runs the command {@code ledger} on them. */
abstract class LedgerFixture {

  static final Instant TIME = Instant.parse("2026-11-25T18:00:00Z");
  static final String NO_ENDPOINT = "not sent: no endpoint";
  static final String FAILED = "failed: status 500";

  static final String GRANTED =
      "\"consent\":\"nobody has opted out\",\"endpoint\":\"https://vendor.example/\"";

  private final List<Headers> requests = new CopyOnWriteArrayList<>();
  private int port;

  @TempDir Path folder;

  /** What the endpoint has received, by version, and what the command has printed. */
  record Sent(List<String> received, CommandRun run) {}

  /** Sends to an endpoint with these answers, the last of which is 204 for all further ones. */
  Sent send(Integer... answers) throws Exception {
    var received = new ArrayList<String>();
    var left = new ArrayDeque<>(List.of(answers));
    var endpoint =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    port = endpoint.getAddress().getPort();
    endpoint.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(exchange.getRequestHeaders());
            var status = left.isEmpty() ? 204 : left.remove();
            if (status == 204) {
              received.add(body.replaceAll("\\{\"version\":\"(.*?)\".*", "$1"));
            } else if (status == 429) {
              exchange.getResponseHeaders().add("Retry-After", "600");
            }
            exchange.sendResponseHeaders(status, -1);
          }
        });
    endpoint.start();
    try {
      return new Sent(received, run("send", "--endpoint", url()));
    } finally {
      endpoint.stop(0);
    }
  }

  void append(String version, String outcome) throws Exception {
    var message = "{\"version\":\"" + version + "\"}";
    append(UUID.randomUUID(), "kafka", message, outcome, List.of("KAFKA_TELEMETRY_OPTOUT"));
  }

  void append(
      UUID id,
      String profile,
      @Nullable String message,
      @Nullable String outcome,
      List<String> optOuts)
      throws Exception {
    var parts = JsonMapper.shared().createObjectNode();
    optOuts.forEach(parts.putArray("optOuts")::add);
    if (outcome != null) {
      parts.put("outcome", outcome);
    }
    var others = parts.toString().replaceAll("^\\{|}$", "");
    write(id, profile, (message == null ? "" : "\"message\":" + message + ",") + others);
  }

  void appendAfter(Duration time, String fields) throws Exception {
    var parts = "\"message\":{" + fields + "},\"outcome\":\"" + NO_ENDPOINT + "\"";
    write(TIME.plus(time), UUID.randomUUID(), "kafka", parts);
  }

  void write(UUID id, String profile, String parts) throws Exception {
    write(TIME, id, profile, parts);
  }

  /** Appends a line with these members. It reuses the number of a truncated line. */
  void write(Instant time, UUID id, String profile, String parts) throws Exception {
    var text = Files.exists(file()) ? Files.readString(file()) : "";
    var before =
        text.lines().map(Entry::hash).reduce(Entry.NO_PREVIOUS_HASH, (older, last) -> last);
    var number = text.lines().filter(line -> line.endsWith("}")).count() + 1;
    var line =
        "{\"n\":%s,\"time\":\"%s\",\"id\":\"%s\",\"profile\":\"%s\",%s,\"before\":\"%s\"}"
            .formatted(number, time, id, profile, parts, before);
    var start = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
    Files.writeString(file(), start + line + "\n", CREATE, APPEND);
  }

  List<String> statuses() {
    return run("show", "--json")
        .out()
        .lines()
        .map(line -> JsonMapper.shared().readTree(line).path("delivery").asString())
        .toList();
  }

  /** Returns a header field of each request so far; an empty string where it was missing. */
  List<String> fields(String name) {
    return requests.stream().map(each -> each.getOrDefault(name, List.of("")).get(0)).toList();
  }

  /** Finds a port on which nobody listens, and which {@link #send} then uses. */
  int closedPort() throws Exception {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
      return port;
    }
  }

  String url() {
    return "http://127.0.0.1:" + port + "/";
  }

  Path sentIds() {
    return folder.resolve("ledger.json.sent");
  }

  Path attempts() {
    return folder.resolve("ledger.json.attempts");
  }

  Path file() {
    return folder.resolve("ledger.json");
  }

  CommandRun run(String action, Object... options) {
    var words = new ArrayList<Object>(List.of("ledger", action, file()));
    words.addAll(List.of(options));
    return CommandRun.of(words.toArray());
  }
}
