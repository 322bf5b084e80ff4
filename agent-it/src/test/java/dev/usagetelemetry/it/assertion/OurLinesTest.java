package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OurLinesTest {

  private static final String LOG =
      """
      12:00:00 INFO server is up
      12:00:00 INFO
      Telemetry
      ---------
      Y collects usage data about X to improve your experience.
      Nothing is sent, since no endpoint is set.
      For more information, see https://example.com/x
      12:00:01 INFO planted by the server itself
      12:00:02 INFO Sending usage telemetry to https://example.com:
      {
        "version": "1.0"
      }
      12:00:03 INFO Usage telemetry: left out because they could not be read: queues
      12:00:04 INFO something else
      """;

  @Test
  void separates_agent_lines_from_server_lines() {
    assertThat(OurLines.in(LOG)).hasSize(3);
    assertThat(String.join("", OurLines.in(LOG))).doesNotContain("12:00", "server", "else");
  }

  @Test
  void counts_disclosures() {
    assertThat(OurLines.disclosures(LOG)).isEqualTo(1);
    assertThat(OurLines.disclosures(LOG + LOG)).isEqualTo(2);
  }

  @Test
  void treats_any_other_agent_line_as_a_complaint() {
    assertThat(OurLines.complaints(LOG))
        .containsExactly("Usage telemetry: left out because they could not be read: queues");
  }
}
