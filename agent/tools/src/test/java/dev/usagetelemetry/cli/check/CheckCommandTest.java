package dev.usagetelemetry.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import dev.usagetelemetry.cli.CommandRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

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
  void does_not_call_a_profile_valid_after_it_has_listed_an_error(@TempDir Path folder)
      throws Exception {
    var checked = CommandRun.of("check", shop(folder, "'flag': 'shop.close()'"));

    assertThat(checked.exit()).isEqualTo(1);
    assertThat(checked.out()).contains("The profile has errors").doesNotContain("is valid");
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

  @ParameterizedTest
  @CsvSource({
    "installationId, message.cluster.installationId: the collector tells nodes apart by cluster.nodeId",
    "clusterId, message.cluster.clusterId: the collector tells nodes apart",
    "nodeId siteId, message.cluster.siteId: the collector tells installations apart by cluster.clusterId",
    "nodeId leaderId, The profile is valid",
    "nodeId clusterId siteId, The profile is valid"
  })
  void notes_an_id_that_the_collector_does_not_count_by(
      String keys, String note, @TempDir Path folder) throws Exception {
    var ids = keys.replace(" ", ", ").replaceAll("\\w+", "\"$0\": { \"id\": \"shop.id\" }");
    var profile = shop(folder, "");
    Files.writeString(
        profile,
        Files.readString(profile).replace("things", "cluster").replace("\"x\": {  }", ids));
    var checked = CommandRun.of("check", profile);
    assertThat(checked.exit()).as(checked.err()).isZero();
    assertThat(checked.out().lines().findFirst().orElseThrow()).contains(note);
  }

  @Test
  void notes_cases_only_in_a_profile_that_a_formatter_has_sorted(@TempDir Path folder)
      throws Exception {
    var profile = shop(folder, "'token': { 'shop.a': 'A', 'shop.b': 'B' }");
    assertThat(CommandRun.of("check", profile).out()).doesNotContain("note");
    var sorting =
        JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
    sorting.writeValue(profile, sorting.readValue(profile, Object.class));
    assertThat(CommandRun.of("check", profile).out())
        .contains("note     message.things.x: the keys of this profile are sorted");
  }

  @Test
  void notes_that_the_manifest_is_that_of_the_framework(@TempDir Path folder) throws Exception {
    for (var type : List.of(Shop.class, Turnstile.class)) {
      var manifest = "Implementation-Version: " + type.getSimpleName() + "\n";
      Jars.write(
          folder.resolve(type.getSimpleName() + ".jar"),
          Map.of(
              "META-INF/MANIFEST.MF",
              manifest.getBytes(UTF_8),
              type.getName().replace('.', '/') + ".class",
              CopyingLoader.classFile(type)));
    }
    var profile = shop(folder, "'version': 'manifest(`Implementation-Version`)'");
    assertThat(CommandRun.of("check", profile, "--classpath", folder).out()).doesNotContain("note");
    var own = "\"own\": { \"on\": \"exit of %s.start()\" }, \"shop\": { \"after\": \"own\",";
    Files.writeString(
        profile,
        Files.readString(profile).replace("\"shop\": {", own.formatted(Turnstile.class.getName())));
    assertThat(CommandRun.of("check", profile, "--classpath", folder).out())
        .contains("for your own, write manifest(class(" + Turnstile.class.getName() + "), ");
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
