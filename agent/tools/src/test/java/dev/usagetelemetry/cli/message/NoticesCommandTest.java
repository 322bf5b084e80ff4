package dev.usagetelemetry.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.notice.NoticeResponse;
import dev.usagetelemetry.transmit.ScriptedServer;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoticesCommandTest {

  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final String ANSWER = OK + "\r\n" + NoticeResponse.TEXT;

  @Test
  void lists_each_advisory_of_a_version_and_ends_with_1() throws Exception {
    var run = ask(ANSWER, "Kafka", "3.8.0");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out())
        .isEqualTo(
            """
            Apache Kafka 3.8.0 is affected by 2 advisories; the most severe is GHSA-83qj-6fr2-vhqg (critical). It is filed under org.apache.kafka:kafka_2.13. Version 4.1.4 fixes them.
            Support for this version of Apache Kafka ended on 2025-06-30.
            Apache Kafka 3.9.2 is available in place of 3.8.0.
            Not checked: the components and libraries that run in it.
            A distributor's build may have fixes that its number does not show.

            advisory              severity  fixed in          package
            GHSA-83qj-6fr2-vhqg   critical  4.1.1             org.apache.kafka:kafka_2.13
            CVE-2025-1111         medium    3.9.1
            """);
  }

  @Test
  void says_what_is_clear_and_what_it_has_not_checked() throws Exception {
    var run = ask(ANSWER, "kafka", "6.0.0");

    assertThat(run.exit()).isZero();
    assertThat(run.out().lines())
        .containsExactly(
            "No known advisory affects Apache Kafka 6.0.0.",
            "The endpoint does not say whether it has support.",
            "Not checked: the components and libraries that run in it.");
  }

  @Test
  void an_answer_without_advisories_is_no_all_clear() throws Exception {
    var run = ask(ANSWER.replace("advisories", "other"), "kafka", "4.1.9");

    assertThat(run.out().lines())
        .startsWith(
            "The endpoint does not say whether an advisory affects Apache Kafka 4.1.9.",
            "Its support ends on 2999-01-01.");
  }

  @Test
  void an_answer_without_notices_is_a_failure_and_no_all_clear() throws Exception {
    var run = ask(ANSWER, "tomcat", "10.1.30");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("has no notices about tomcat");
  }

  @Test
  void reads_the_notices_behind_long_header_fields() throws Exception {
    var policy = "Content-Security-Policy: " + "cdn.example ".repeat(2_000) + "\r\n";
    var length = "Content-Length: " + NoticeResponse.TEXT.length() + "\r\n";
    var answer = OK + policy + length + "\r\n" + NoticeResponse.TEXT + "not the body";

    assertThat(ask(answer, "kafka", "3.8.0").out()).contains("GHSA-83qj-6fr2-vhqg");
  }

  @Test
  void does_not_take_an_unreadable_answer_for_one_without_notices() throws Exception {
    for (var answer :
        List.of(
            OK + "Set-Cookie: " + "x".repeat(70_000) + "\r\n\r\n" + NoticeResponse.TEXT,
            ANSWER.substring(0, 99),
            ANSWER + " ".repeat(300_000),
            OK + "Content-Length: 99\r\n\r\n",
            OK + "\r\n<html>Please log in</html>")) {
      var run = ask(answer, "kafka", "3.8.0");
      assertThat(run.exit()).isEqualTo(1);
      assertThat(run.err()).contains("is incomplete, too long or no JSON object");
    }
  }

  @Test
  void says_that_an_empty_answer_has_no_notices() throws Exception {
    for (var answer : List.of("HTTP/1.1 204\r\n\r\n", OK + "Content-Length: 0\r\n\r\n")) {
      assertThat(ask(answer, "kafka", "3.8.0").err()).contains("has no notices about kafka");
    }
  }

  @Test
  void a_version_without_a_place_is_refused() throws Exception {
    assertThat(ask(ANSWER, "kafka", "7.5.0-ccs").err()).contains("is not that of a release");
  }

  private static CommandRun ask(String answer, String product, String version) throws Exception {
    try (var server = ScriptedServer.answering(answer)) {
      return CommandRun.of("notices", product, version, "--endpoint", server.url());
    }
  }
}
