package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProfilesTest {

  private static final String OWN_KAFKA =
      """
      {
        "id": "kafka", "product": "Kafka of ours",
        "capture": { "server": { "on": "exit of a.B.c()", "means": "started" } },
        "message": {}
      }
      """;

  private final Path folder;

  ProfilesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void a_profile_that_is_read_for_its_switch_lacks_only_its_message() throws Exception {
    var profiles = Profiles.read(List.of());
    for (var id : profiles.ids()) {
      var whole = profiles.get(id);
      var part = profiles.forSwitch(id);
      assertThat(part)
          .extracting(Profile::hooks, Profile::lets, Profile::optOut, Profile::pseudonymKey)
          .containsExactly(whole.hooks(), whole.lets(), whole.optOut(), whole.pseudonymKey());
      // Whether there are ids follows from the message.
      assertThat(part.header())
          .usingRecursiveComparison()
          .ignoringFields("ids")
          .isEqualTo(whole.header());
      assertThat(part.message().isEmpty()).as(id).isEqualTo(!whole.hasCounters());
    }
  }

  @Test
  void reads_a_built_in_profile_on_demand() throws Exception {
    var profiles = Profiles.read(List.of());
    assertThat(profiles.get("kafka").product()).isEqualTo("Apache Kafka");
    assertThatThrownBy(() -> profiles.get("no-such")).isInstanceOf(IOException.class);
  }

  @Test
  void an_operators_profile_replaces_a_built_in_one() throws Exception {
    Files.writeString(folder.resolve("mine.json"), OWN_KAFKA);
    Files.writeString(folder.resolve("notes.txt"), "no profile");
    var profiles = Profiles.read(List.of(folder.toFile()));
    assertThat(profiles.get("kafka").product()).isEqualTo("Kafka of ours");
    assertThat(profiles.get("tomcat").product()).isEqualTo("Apache Tomcat");
  }

  @Test
  void the_settings_give_a_version_to_a_product_that_does_not_state_its_own() throws Exception {
    Files.writeString(
        folder.resolve("mine.json"),
        OWN_KAFKA.replace(
            "\"message\": {}", "\"message\": { \"version\": { \"version\": \"manifest('X')\" } }"));
    var profiles = Profiles.read(List.of(folder.toFile()), Optional.empty(), Optional.of("2.4.1"));
    assertThat(profiles.get("kafka").message().get("version"))
        .asString()
        .contains("Manifest")
        .contains("2.4.1");
    assertThat(profiles.get("tomcat").message().get("version")).asString().doesNotContain("2.4.1");
  }

  @Test
  void a_folder_may_hold_the_schema_and_what_macos_hides_beside_a_file() throws Exception {
    Files.writeString(folder.resolve("A.JSON"), OWN_KAFKA);
    Files.writeString(folder.resolve("b.jsonc"), OWN_KAFKA.replace("kafka", "mine"));
    Files.writeString(folder.resolve("profile.schema.json"), "{}");
    Files.writeString(folder.resolve("._A.json"), "\0");
    assertThat(Profiles.read(List.of(folder.toFile())).customIds())
        .containsExactly("kafka", "mine");
  }

  @Test
  void reports_a_folder_in_which_no_file_is_a_profile() throws Exception {
    Files.writeString(folder.resolve("mine.json.txt"), OWN_KAFKA);
    assertThatThrownBy(() -> Profiles.read(List.of(folder.toFile())))
        .hasMessage("profile folder: has no file that ends with .json or .jsonc");
  }

  @Test
  void reports_a_mistake_with_the_file_name_but_not_its_path() throws Exception {
    var file = folder.resolve("mine.json");
    Files.writeString(file, OWN_KAFKA.replace("\"product\"", "\"prodcut\""));
    assertThatThrownBy(() -> Profiles.read(List.of(file.toFile())))
        .hasMessage("profile mine.json:2: unknown key \"prodcut\", did you mean \"product\"?");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no such file names")
  void a_file_name_cannot_forge_a_log_line() throws Exception {
    Files.writeString(folder.resolve("a\u001b[31m\nUsage telemetry.json"), "{}");
    assertThatThrownBy(() -> Profiles.read(List.of(folder.toFile())))
        .hasMessageStartingWith("profile a?[31m?Usage telemetry.json");
  }

  @Test
  void of_two_profiles_with_the_same_id_the_last_one_counts() throws Exception {
    Files.writeString(folder.resolve("a.json"), OWN_KAFKA);
    Files.writeString(folder.resolve("b.json"), OWN_KAFKA.replace("of ours", "of b"));
    var profiles = Profiles.read(List.of(folder.toFile()));
    assertThat(profiles.get("kafka").product()).isEqualTo("Kafka of b");
    assertThat(profiles.notes())
        .extracting(LogText::body)
        .containsExactly("profile b.json replaces another one of yours with the same id: kafka");
  }

  @Test
  void reports_a_missing_file() {
    assertThatThrownBy(() -> Profiles.read(List.of(folder.resolve("gone.json").toFile())))
        .hasMessage("profile gone.json: does not exist");
  }
}
