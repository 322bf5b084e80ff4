package dev.usagetelemetry.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://telemetry.example.org/v1?product=kafka",
        "https://192.0.2.1:8443/",
        "https://telemetry_svc/",
        "https://my_svc.net_1:8443/t?x=y",
        "http://localhost:8080/",
        "http://LocalHost/",
        "http://127.0.0.1:1/",
        "http://127.255.0.9/",
        "http://[::1]:8080/x"
      })
  void accepts_https_anywhere_and_http_on_this_machine(String url) {
    assertThat(Endpoint.of(url)).hasToString(url);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://telemetry.example.org/",
        "http://127.evil.example/",
        "http://127.0.0.1.evil.example/",
        "http://127.0.0.x/",
        "http://localhost.evil.example/",
        "http://0.0.0.0/",
        "http://[::]/",
        "http://[::ffff:192.0.2.1]/"
      })
  void plain_http_to_any_other_host_is_refused(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Endpoint.of(url))
        .withMessageStartingWith("must be https");
  }

  @ParameterizedTest
  @CsvSource({
    "https://user:secret@example.org/, must not contain a user name or password",
    "http://localhost:80@example.org/, must not contain a user name or password",
    "ftp://example.org/, is not an https URL",
    "example.org, is not an https URL",
    "https:///path, has no valid host",
    "http://127.0.0/, has no valid host",
    "http://127.0.0.256/, has no valid host",
    "https://exa_mple..net/, has no valid host",
    "https://exa_mple:x/, has no valid host",
    "https://exa_mple:65536/, has no valid port",
    "https://bob:secret@exa_mple/, must not contain a user name or password",
    "'http://telemetry_svc/', 'must be https, since its host is not localhost, 127.x.x.x or [::1]'",
    "https://example.org:0/, has no valid port",
    "https://example.org:65536/, has no valid port",
    "https://example.org/#top, must not have a fragment",
    "127.0.0.1:8321, 'is not a URL: it must begin with https://, or with http:// for this machine'",
    "https://exam ple.org/, is not a URL"
  })
  void rejects_an_invalid_endpoint_without_repeating_it(String url, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Endpoint.of(url))
        .withMessage(problem)
        .withNoCause();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.", "my_svc.", "example."})
  void rejects_a_host_that_is_too_long_for_dns(String label) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Endpoint.of("https://" + label.repeat(8_000) + "org/"))
        .withMessage("has no valid host");
  }

  @Test
  void rejects_half_of_a_surrogate_pair_and_encodes_a_whole_one() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Endpoint.of("https://example.org/\ud83d"))
        .withMessage("is not a URL");
    assertThat(Endpoint.of("https://example.org/\ud83d\ude00").pathAndQuery())
        .isEqualTo("/%F0%9F%98%80");
  }

  @ParameterizedTest
  @CsvSource({
    "https://telemetry_svc:8443/, telemetry_svc, 8443, false",
    "https://example.org/, example.org, 443, false",
    "http://localhost/, localhost, 80, true",
    "http://[::1]:81/, ::1, 81, true"
  })
  void finds_the_host_and_the_port(String url, String host, int port, boolean isLoopback) {
    var endpoint = Endpoint.of(url);
    assertThat(endpoint.host()).isEqualTo(host);
    assertThat(endpoint.port()).isEqualTo(port);
    assertThat(endpoint.isLoopback()).isEqualTo(isLoopback);
  }
}
