package dev.usagetelemetry.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void skips_a_part_of_the_class_path_that_does_not_exist(@TempDir Path folder) throws Exception {
    var profile = shop(folder, "'flag': 'shop.isCrowded()'");
    var classPath = "target/no-classes" + File.pathSeparator + "target/test-classes";

    var checked = CommandRun.of("check", profile, "--classpath", classPath);

    assertThat(checked.exit()).isZero();
    assertThat(checked.err()).contains("does not exist", "no-classes");
  }

  @ParameterizedTest
  @CsvSource({
    "things.x, 0",
    "things, 0",
    "message.things.x@1.0, 0",
    "things.x@2.0, 1",
    "thing, 1",
    "things.y, 1"
  })
  void a_known_difference_passes_only_where_it_was_accepted(
      String accepted, int exit, @TempDir Path folder) throws Exception {
    var profile = shop(folder, "'count': 'static(dev.usagetelemetry.cli.Command).SUCCESS'");
    var newer = "2.0=target/test-classes" + File.pathSeparator + "target/classes";

    var checked =
        CommandRun.of(
            "check",
            profile,
            "--release",
            "1.0=target/test-classes",
            "--release",
            newer,
            "--accept",
            accepted);

    assertThat(checked.exit()).as(checked.out()).isEqualTo(exit);
    assertThat(checked.out())
        .contains(exit == 0 ? "accepted: absent in 1.0" : "is accepted, but does not differ");
  }

  @Test
  void an_error_cannot_be_accepted(@TempDir Path folder) throws Exception {
    var profile = shop(folder, "'flag': 'shop.nope'");

    var checked =
        CommandRun.of("check", profile, "--classpath", "target/test-classes", "--accept", "things");

    assertThat(checked.exit()).isEqualTo(1);
  }

  @Test
  void says_which_names_it_could_not_check(@TempDir Path folder) throws Exception {
    var profile =
        shop(
            folder,
            "'number': ['shop.lengthOf(`shop.json`)', 'shop.lengthOf(`shpo.json`)',"
                + " 'shop.shelves[`frist`].size()', 'mbean(`a:type=B`, `Cuont`)']");

    var checked = CommandRun.of("check", profile, "--classpath", "target/test-classes");

    assertThat(checked.exit()).as(checked.out()).isZero();
    assertThat(checked.out())
        .contains("not checked: 'shpo.json'", "not checked: 'frist'")
        .contains("not checked: the attribute Cuont of the MBean a:type=B")
        .doesNotContain("'shop.json'");
  }

  private static Path shop(Path folder, String field) throws IOException {
    var profile =
        """
        {
          'id': 'shop', 'product': 'Shop',
          'capture': { 'shop': { 'on': 'exit of %s.open(int)', 'means': 'started' } },
          'message': { 'things': { 'x': { %s } } }
        }
        """
            .formatted(Shop.class.getName(), field);
    return Files.writeString(
        folder.resolve("shop.json"), profile.replace('\'', '"').replace('`', '\''));
  }
}
