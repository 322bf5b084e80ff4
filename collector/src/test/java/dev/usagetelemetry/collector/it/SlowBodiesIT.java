package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.Networks;
import dev.usagetelemetry.collector.intake.RecentRefusals;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.server.Access;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.server.Documents;
import dev.usagetelemetry.collector.server.Listening;
import dev.usagetelemetry.collector.store.Destination;
import dev.usagetelemetry.collector.store.StoredMessage;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.StreamResetException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what messages that arrive slowly do to the others. */
@Tag("full")
class SlowBodiesIT {

  /** Together they are longer than the collector keeps in memory. */
  private static final int MANY = 140;

  private static final int LONG = 500 * 1024;

  private final Vertx engine = Vertx.vertx();
  private final HttpClient client =
      engine.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));
  private Collector collector;

  @BeforeEach
  void start() throws IOException {
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var store =
        new Destination() {
          @Override
          public CompletionStage<Void> store(StoredMessage message) {
            return CompletableFuture.completedFuture(null);
          }

          @Override
          public boolean isUp() {
            return true;
          }
        };
    var reader = new MessageReader(BUILT_IN, new UnknownFields(metrics));
    var documents = new Documents(store::isUp, metrics);
    collector =
        Collector.start(
            new Listening("127.0.0.1", 0, 0, Networks.of(List.of()), null, Access.of(Map.of())),
            () -> documents,
            new Collector.Receiving(
                () -> reader, store, metrics, new RecentRefusals(Clock.systemUTC())));
  }

  @AfterEach
  void stop() {
    engine.close().await();
    collector.close();
  }

  /** Begins a message on the client's only connection. */
  private HttpClientRequest begin() {
    var request = client.request(HttpMethod.POST, collector.port(), "127.0.0.1", "/kafka").await();
    request.setChunked(true).writeHead().await();
    return request;
  }

  private static int complete(HttpClientRequest request) {
    request.end(Buffer.buffer(Nodes.message(UUID.randomUUID())));
    return request.response().await().statusCode();
  }

  private static boolean isTooBusy(Socket sender) throws IOException {
    var answer = sender.getInputStream();
    return answer.available() > 0 && new String(answer.readNBytes(12), UTF_8).endsWith(" 503");
  }

  @Test
  void halfSentMessagesCountUntilTheirSendersAreGone() throws IOException {
    var senders = new ArrayList<Socket>();
    try {
      for (var i = 0; i < MANY; i++) {
        var sender = new Socket(InetAddress.getLoopbackAddress(), collector.port());
        senders.add(sender);
        var head = "POST /kafka HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n";
        sender.getOutputStream().write(head.formatted(LONG + 1).getBytes(UTF_8));
        sender.getOutputStream().write(new byte[LONG]);
      }
      await()
          .until(() -> {
            for (var sender : senders) {
              if (isTooBusy(sender)) {
                return true;
              }
            }
            return false;
          });
    } finally {
      for (var sender : senders) {
        sender.close();
      }
    }
    await().until(() -> complete(begin()) == 204);
  }

  @Test
  void aLateMessageEndsAloneOnAConnectionOfMany() {
    var late = begin();
    var end = Promise.<Throwable>promise();
    late.exceptionHandler(end::tryComplete);
    engine.timer(5, TimeUnit.SECONDS).await();
    var inTime = begin();
    assertThat(inTime.connection()).isSameAs(late.connection());
    assertThat(late.response().await().statusCode()).isEqualTo(408);
    assertThat(end.future().await()).isInstanceOf(StreamResetException.class);
    assertThat(complete(inTime)).isEqualTo(204);
  }
}
