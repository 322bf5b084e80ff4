package dev.usagetelemetry.attach;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DormantAnswerTest {

  @Test
  void names_an_invalid_setting_although_no_server_was_seen() {
    assertThat(new DormantAnswer().apply("first-report=soon", Map.of()))
        .startsWith("{\"state\":\"off\",\"why\":\"setting first-report in the agent's arguments");
    assertThat(new DormantAnswer().apply("first-report=5s", Map.of()))
        .startsWith("{\"state\":\"dormant\"");
  }
}
