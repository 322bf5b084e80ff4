package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the one-line message for each mistake that people make in a profile. {@code mistakes.txt}
 * lists them as changes to a correct profile: the text before the arrow becomes the text after it.
 */
class ProfileMistakesTest {

  private static final Path TABLE = Path.of("src/test/resources/mistakes.txt");

  private static final String RIGHT =
      """
      {
        "id": "shop",
        "product": "Shop",
        "capture": {
          "server": { "on": "exit of a.Shop.open()", "means": "started" },
          "jobs": { "on": "exit of a.Shop.add(a.Job)", "take": "argument 1", "keep": "all" }
        },
        "let": { "queues": "server.queues" },
        "message": {
          "version": { "version": "server.version()", "about": "Version" },
          "configuration": { "tls": { "flag": "server.tls", "about": "TLS" } },
          "queues": { "count": { "count": "queues" } },
          "cluster": { "nodeState": { "state": { "server.leads()": "Leader" }, "else": "Follower" } }
        }
      }
      """;

  static List<Arguments> mistakes() throws IOException {
    var mistakes = new ArrayList<Arguments>();
    var lines = Files.readAllLines(TABLE);
    for (var i = 0; i < lines.size(); i += 2) {
      mistakes.add(Arguments.of(lines.get(i), lines.get(i + 1).strip()));
    }
    return mistakes;
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void reports_a_mistake_in_one_line(String mistake, String line) {
    var change = mistake.split(" => ", -1);
    var wrong = change[1].replace("\\n", "\n");
    var profile = change[0].isEmpty() ? wrong : RIGHT.replace(change[0], wrong);
    assertThatExceptionOfType(ProfileException.class)
        .isThrownBy(() -> ProfileReader.read(profile))
        .satisfies(problem -> assertThat(problem.messageIn("shop.json")).isEqualTo(line));
  }
}
