package dev.usagetelemetry.transmit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.transmit.Failure.Kind;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          STATUS            | 500 | false | status 500
          STATUS            | 429 | true  | status 429
          REDIRECT          | 302 | false | status 302, redirects are not followed
          PROXY_STATUS      | 407 | true  | the proxy answered with status 407; the agent takes a password from https.proxyUser and https.proxyPassword, or from HTTPS_PROXY if that names the same host and port
          PROXY_STATUS      | 403 | true  | the proxy answered with status 403
          RESPONSE_CUT_OFF  | 0   | false | the response was cut off
          RESPONSE_NOT_HTTP | 0   | false | the response is not HTTP
          CONNECTION_BROKEN | 0   | false | connection broken (SocketException)
          NO_CONNECTION     | 0   | true  | no connection
          TIMED_OUT         | 0   | true  | timed out
          """)
  void its_kind_and_status_say_whether_other_messages_would_fail(
      Kind kind, int status, boolean concernsAll, String words) {
    var failed = new Outcome.Failed(new Failure(kind, status, "SocketException"), true);
    assertThat(failed.concernsAllMessages()).isEqualTo(concernsAll);
    assertThat(failed.reason()).isEqualTo(words);
  }

  @Test
  void a_request_to_wait_concerns_all_messages_unless_the_failure_is_final() {
    var failure = Failure.of(Kind.STATUS, 503);
    assertThat(new Outcome.Failed(failure, OptionalLong.of(60), false).concernsAllMessages())
        .isTrue();
    assertThat(new Outcome.Failed(failure, OptionalLong.of(60), true).concernsAllMessages())
        .isFalse();
  }
}
