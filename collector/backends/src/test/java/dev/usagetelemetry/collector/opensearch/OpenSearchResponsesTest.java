package dev.usagetelemetry.collector.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a message counts as stored only if OpenSearch confirms that very message. */
class OpenSearchResponsesTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 3);
  private static final List<StoredMessage> TWO =
      List.of(
          new StoredMessage("kafka", new UUID(0, 1), "{}"),
          new StoredMessage("kafka", new UUID(0, 2), "{}"));

  private HttpServer server;
  private URI url;
  private Cluster cluster;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    cluster = new Cluster(url, null, SSLContext.getDefault());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void stores_messages_if_each_is_confirmed() {
    answer("{\"items\":[{\"index\":{\"status\":201}},{\"index\":{\"status\":200}}]}");
    assertThatNoException().isThrownBy(() -> new DocumentWriter(cluster).store(DAY, TWO));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>Sign in</html>",
        "{}",
        "{\"items\":[]}",
        "{\"items\":[{\"index\":{\"status\":201}}]}",
        "{\"items\":[{\"index\":{\"status\":201}},{\"index\":{}}]}",
        "{\"items\":[{\"index\":{\"status\":201}},{\"index\":{\"status\":503}}]}"
      })
  void throws_if_a_message_is_not_confirmed(String body) {
    answer(body);
    assertThatThrownBy(() -> new DocumentWriter(cluster).store(DAY, TWO))
        .isInstanceOf(NotStored.class);
  }

  /** The parameter is what OpenSearch 2.19 and 3.8 call the shards. */
  @ParameterizedTest
  @ValueSource(strings = {"shards", "LOCAL_ONLY shards"})
  void messages_wait_while_the_cluster_has_no_room_for_another_index(String shards) {
    var error =
        """
        {"index":{"status":400,"error":{"type":"validation_exception","reason":"Validation Failed: \
        1: this action would add [2] total %1$s, but this cluster currently has [1000]/[1000] \
        maximum %1$s open;"}}}\
        """
            .formatted(shards);
    answer("{\"items\":[" + error + "," + error + "]}");
    assertThatThrownBy(() -> new DocumentWriter(cluster).store(DAY, TWO))
        .isInstanceOf(NotStored.class)
        .hasMessageContaining("cluster.max_shards_per_node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>Sign in</html>", "{}"})
  void rejects_a_response_that_is_not_a_search_result(String body) {
    answer(body);
    assertThatThrownBy(() -> new DocumentReader(cluster).copy(new DocumentWriter(cluster)))
        .isInstanceOf(IOException.class);
  }

  @Test
  @Timeout(60)
  void messages_wait_if_an_answer_stalls_after_its_headers() throws Exception {
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });
    var impatient = new Cluster(url, null, SSLContext.getDefault(), Duration.ofSeconds(1));

    assertThatThrownBy(() -> new DocumentWriter(impatient).store(DAY, TWO))
        .isInstanceOf(NotStored.class)
        .hasMessageEndingWith("timed out");
  }

  @ParameterizedTest
  @ValueSource(ints = {1 << 20, 10_000})
  void a_backlog_is_stored_through_a_proxy_that_limits_the_size_of_a_request(int limit)
      throws Exception {
    var stored = acceptUpTo(limit);

    new DocumentWriter(cluster).store(DAY, backlog());

    assertThat(stored).doesNotHaveDuplicates().hasSize(500);
  }

  @Test
  void a_limit_below_the_size_of_one_message_is_named_as_the_cause() {
    acceptUpTo(1_000);

    assertThatThrownBy(() -> new DocumentWriter(cluster).store(DAY, backlog()))
        .isInstanceOf(Cluster.Refusal.class)
        .hasMessageContaining("limit for a request's size");
  }

  private static List<StoredMessage> backlog() {
    var body = "{\"tag\":\"%s\"}".formatted("x".repeat(3_000));
    return IntStream.range(0, 500)
        .mapToObj(at -> new StoredMessage("kafka", new UUID(0, at), body))
        .toList();
  }

  /** Answers 413 to a body above the limit, and returns the actions of all other requests. */
  private List<String> acceptUpTo(int limit) {
    var stored = new CopyOnWriteArrayList<String>();
    server.createContext(
        "/",
        exchange -> {
          var body = exchange.getRequestBody().readAllBytes();
          if (body.length > limit) {
            exchange.sendResponseHeaders(413, -1);
          } else {
            var actions =
                new String(body, UTF_8).lines().filter(line -> line.contains("create")).toList();
            stored.addAll(actions);
            var items = Collections.nCopies(actions.size(), "{\"create\":{\"status\":201}}");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(("{\"items\":" + items + "}").getBytes(UTF_8));
          }
          exchange.close();
        });
    return stored;
  }

  private void answer(String body) {
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          var bytes = body.getBytes(UTF_8);
          exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }
}
