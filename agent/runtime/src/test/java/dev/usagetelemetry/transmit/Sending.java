package dev.usagetelemetry.transmit;

import dev.usagetelemetry.consent.Decisions;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.transmit.Failure.Kind;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** How a test sends: as the agent does, unless the test says otherwise. */
record Sending(Duration atMost, ProxySettings proxies, Tls tls, Payload payload) {

  static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);
  static final ProxySettings NO_PROXY = new ProxySettings(name -> null, name -> null);

  /**
   * With the agent's own timeout, which the build stretches so that a busy machine does not fail a
   * test.
   */
  static final Sending MESSAGE =
      new Sending(
          Transmission.TIMEOUT, NO_PROXY, new Tls(), new Payload("{\"version\":\"1.0.0ü\"}"));

  /** For endpoints that never answer. */
  static final Sending BRIEFLY =
      new Sending(Duration.ofMillis(600), NO_PROXY, new Tls(), MESSAGE.payload);

  static Sending of(Payload payload) {
    return new Sending(MESSAGE.atMost, NO_PROXY, MESSAGE.tls, payload);
  }

  /** Trusts that certificate instead of the JVM's. */
  Sending trusting(String certificate) {
    return new Sending(atMost, proxies, TestTls.trusting(certificate), payload);
  }

  /** Sends through the proxy that this variable names. */
  Sending through(String variable, String proxy) {
    return through(new ProxySettings(name -> null, Map.of(variable, proxy)::get));
  }

  Sending through(ProxySettings settings) {
    return new Sending(atMost, settings, tls, payload);
  }

  Outcome to(String url) {
    return transmission().send(Decisions.grantedTo(url), payload);
  }

  Transmission transmission() {
    return new Transmission(atMost, proxies, CLOCK, tls, SwallowedErrors.discarding());
  }

  /** The outcome if an endpoint answers like this. */
  Outcome answeredBy(String answer) throws Exception {
    try (var server = ScriptedServer.answering(answer)) {
      return to(server.url());
    }
  }

  static Outcome failed(Kind kind) {
    return failed(Failure.of(kind));
  }

  static Outcome failed(Failure failure) {
    return new Outcome.Failed(failure, true);
  }

  /** A failure before any byte of the request was written. */
  static Outcome neverLeft(Kind kind) {
    return new Outcome.Failed(Failure.of(kind), false);
  }

  /** A failure after which another attempt would fail, too. */
  static Outcome failedForGood(Failure failure) {
    return new Outcome.Failed(failure, OptionalLong.empty(), true);
  }

  /** The names of the agent's live threads. */
  static List<String> agentThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("usage-telemetry"))
        .toList();
  }
}
