package dev.usagetelemetry.transmit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.consent.Decisions;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Sends to endpoints that are down, or do not answer in time. */
@Timeout(Wait.TIMEOUT_SECONDS)
class UnreliableEndpointTest {

  @AfterEach
  void no_agent_thread_remains() {
    Wait.patiently().until(() -> Sending.agentThreads().isEmpty());
  }

  @Test
  void fails_if_the_connection_is_refused() throws Exception {
    // Bound but not listening: it refuses connections, and nobody else can take the port.
    try (var bound = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

      assertThat(Sending.MESSAGE.to("http://127.0.0.1:" + bound.getLocalPort() + "/"))
          .isEqualTo(Sending.neverLeft(Kind.NO_CONNECTION));
    }
  }

  @Test
  void gives_up_if_the_endpoint_or_its_tls_handshake_hangs() throws Exception {
    try (var hanging = hanging()) {
      assertGivenUpAfter(500, hanging.url(), true);
      assertGivenUpAfter(500, hanging.urlOverTls(), false);
    }
  }

  @Test
  void gives_up_if_the_response_is_too_slow() throws Exception {
    var status = "HTTP/1.1 200 OK and so on";
    try (var dripping =
        new ScriptedServer(socket -> {
          for (var i = 0; !socket.isClosed(); i++) {
            var c = i < status.length() ? status.charAt(i) : '.';
            ScriptedServer.write(socket, Character.toString(c));
            Thread.sleep(100);
          }
        })) {
      assertGivenUpAfter(500, dripping.url(), true);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "a second loopback address")
  void gives_up_if_no_connection_is_accepted_or_tries_the_next_address() throws Exception {
    var first = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    var second = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    try (var answering = new ServerSocket(0, 5, second);
        var full = new ServerSocket(answering.getLocalPort(), 1, first);
        var one = new Socket(first, full.getLocalPort());
        var two = new Socket(first, full.getLocalPort())) {
      assertThat(two.getPort()).as("its queue is full now").isEqualTo(one.getPort());
      assertGivenUpAfter(250, "http://127.0.0.2:" + full.getLocalPort() + "/", false);

      var connector =
          new Connector(
              Endpoint.of("http://localhost/"),
              Sending.NO_PROXY,
              Sending.BRIEFLY.atMost(),
              new Tls());
      var addresses = new InetAddress[] {first, second};
      // On a busy machine, the time may be up before the second address is tried.
      try (var socket =
          Wait.patiently()
              .ignoreException(SocketTimeoutException.class)
              .until(
                  () -> connector.open(addresses, answering.getLocalPort(), kept -> {}),
                  Socket::isConnected)) {
        assertThat(socket.getInetAddress()).isEqualTo(second);
      }
    }
  }

  @Test
  void starts_no_second_worker_while_one_is_stuck() throws Exception {
    var resolver = new CompletableFuture<@Nullable String>();
    var hanging = new ProxySettings(name -> resolver.join(), name -> null);
    try {
      var transmission = Sending.BRIEFLY.through(hanging).transmission();
      // A documentation address in place of a name. Nothing ever connects to it.
      var consent = Decisions.grantedTo("https://192.0.2.1/");

      assertThat(transmission.send(consent, Sending.BRIEFLY.payload()))
          .isEqualTo(Sending.neverLeft(Kind.TIMED_OUT));
      assertThat(transmission.send(consent, Sending.BRIEFLY.payload()))
          .isEqualTo(Sending.neverLeft(Kind.LOOKUP_STILL_RUNNING));
      assertThat(Sending.agentThreads()).hasSize(1);
    } finally {
      resolver.complete(null);
    }
  }

  @Test
  void an_interrupt_ends_the_attempt_and_stays_set() throws Exception {
    try (var hanging = hanging()) {
      Thread.currentThread().interrupt();

      assertThat(Sending.BRIEFLY.to(hanging.url())).isInstanceOf(Outcome.Failed.class);
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  /** No attempt may end early. A busy machine can delay an attempt, so one in time is enough. */
  private static void assertGivenUpAfter(long millis, String url, boolean mayHaveLeft) {
    Wait.patiently()
        .until(
            () -> {
              var before = System.nanoTime();
              assertThat(Sending.BRIEFLY.to(url))
                  .isEqualTo(new Outcome.Failed(Failure.of(Kind.TIMED_OUT), mayHaveLeft));
              var took = Duration.ofNanos(System.nanoTime() - before);
              assertThat(took).isGreaterThanOrEqualTo(Duration.ofMillis(millis));
              return took;
            },
            took -> took.compareTo(Duration.ofSeconds(3)) <= 0);
  }

  /** Reads forever and never answers. */
  private static ScriptedServer hanging() throws IOException {
    return new ScriptedServer(socket -> socket.getInputStream().readAllBytes());
  }
}
