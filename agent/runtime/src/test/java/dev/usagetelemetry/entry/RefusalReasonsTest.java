package dev.usagetelemetry.entry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusalReasonsTest {

  @Test
  void status_says_why_the_agent_stays_off(@TempDir Path folder) throws Exception {
    var before = Files.createFile(folder.resolve("usage-telemetry-answer1.json"));
    Question.answer("?status:" + before, List.of(""), List.of());
    assertThat(before).hasContent("{\"state\": \"dormant\"}");

    RefusalReasons.add("profile x.json:2: unknown key \"ID\"");
    var after = Files.createFile(folder.resolve("usage-telemetry-answer2.json"));
    Question.answer("?status:" + after, List.of(""), List.of());
    assertThat(after)
        .hasContent("{\"state\": \"off\", \"why\": \"profile x.json:2: unknown key \\\"ID\\\"\"}");
  }
}
