package dev.usagetelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.settings.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Everything that lists the settings lists the same ones. {@code EarlyArgumentsTest}: premain. */
class SettingsListTest {

  private static final Pattern KEYS = Pattern.compile("(?m)^\\| (`[^|]+`) \\|");
  private static final Pattern KEY = Pattern.compile("`([a-z-]+)`");

  @Test
  void each_constant_is_in_the_list() throws Exception {
    var constants = new ArrayList<String>();
    for (var field : Key.class.getDeclaredFields()) {
      field.setAccessible(true);
      if (field.get(null) instanceof String key && !key.contains(".")) {
        constants.add(key);
      }
    }
    assertThat(Key.all()).containsExactlyInAnyOrderElementsOf(constants);
  }

  @Test
  void the_document_describes_each_setting_and_no_other() throws Exception {
    var documented = new ArrayList<String>();
    var rows = KEYS.matcher(Files.readString(Path.of("../../docs/settings.md")));
    while (rows.find()) {
      KEY.matcher(rows.group(1)).results().forEach(key -> documented.add(key.group(1)));
    }
    assertThat(documented).containsExactlyInAnyOrderElementsOf(Key.all());
  }

  @Test
  void the_help_and_the_completion_list_them() {
    assertThat(CommandRun.of("help").out()).contains("Keys: " + String.join(", ", Key.all()));
    assertThat(CommandRun.of("generate-completion").out())
        .contains("\"endpoint\" \"product\"")
        .doesNotContain("\"optout\"");
  }
}
