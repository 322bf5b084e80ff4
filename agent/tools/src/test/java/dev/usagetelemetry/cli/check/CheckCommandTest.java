package dev.usagetelemetry.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {

  @Test
  void a_finding_begins_with_its_file_and_line(@TempDir Path folder) throws Exception {
    var profile =
        Files.writeString(
            folder.resolve("command.json"),
            """
            {
              "id": "command", "product": "Command", "parts": ["zookeeper", "hikarcip"],
              "capture": {
                "server": {
                  "on": "exit of dev.usagetelemetry.cli.Command.out()", "means": "started"
                }
              },
              "message": {
                "configuration": {
                  "nope": { "flag": "server.nope", "about": "It is not there" }
                }
              }
            }
            """);

    var checked = CommandRun.of("check", profile, "--classpath", "target/classes");

    assertThat(checked.exit()).isEqualTo(1);
    assertThat(checked.out())
        .contains(profile + ":10: error    message.configuration.nope")
        .contains("parts: no built-in profile is called \"hikarcip\", did you mean \"hikaricp\"?")
        .doesNotContain("zookeeper");
  }

  @Test
  void a_method_that_acts_under_an_innocent_name_fails_the_check(@TempDir Path folder)
      throws Exception {
    var profile =
        Files.writeString(
            folder.resolve("turnstile.json"),
            """
            {
              "id": "turnstile", "product": "Turnstile",
              "capture": { "gate": { "on": "exit of %s.start()", "means": "started" } },
              "message": {
                "gate": {
                  "seen": { "count": "gate.seen()" },
                  "visits": { "count": "gate.visits()" },
                  "ofEach": { "count": "sum(gate.others[*].visits())" },
                  "ofAnInterface": { "count": "gate.meter.visits()" }
                }
              }
            }
            """
                .formatted(Turnstile.class.getName()));

    var checked = CommandRun.of("check", profile, "--classpath", "target/test-classes");

    assertThat(checked.exit()).isEqualTo(1);
    assertThat(checked.out())
        .contains(
            "error    message.gate.visits: does more than read: gate.visits() writes the field")
        .contains("error    message.gate.ofEach: does more than read")
        .contains("error    message.gate.ofAnInterface: does more than read")
        .doesNotContain("message.gate.seen");
  }
}
