package dev.usagetelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Bash completion with the script that the jar prints. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Bash 4 or newer")
class CompletionIT {

  /** Does what the Tab key does: calls the function registered for the first word. */
  private static final String TAB =
      """
      source "$0"
      COMP_WORDS=("$@")
      COMP_CWORD=$(($# - 1))
      $(complete -p "$1" | sed 's/.* -F \\([^ ]*\\) .*/\\1/')
      printf '%s\\n' "${COMPREPLY[@]}"
      """;

  @TempDir private static Path folder;

  @BeforeAll
  static void print_the_script() throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var printing =
        new ProcessBuilder(java, "-jar", System.getProperty("agent.jar"), "generate-completion")
            .redirectOutput(folder.resolve("script").toFile())
            .redirectError(Redirect.INHERIT)
            .start();
    assertThat(printing.waitFor()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "usage-telemetry che, check",
    "usage-telemetry check --cl, --classpath",
    "usage-telemetry dictionary --format js, json-schema",
    "usage-telemetry ledger vi, view",
    "usage-telemetry check src/te, src/test",
    "usage-telemetry dictionary src/te, src/test",
    "usage-telemetry members --profile src/te, src/test",
  })
  void bash_completes_commands_options_and_their_values(String typed, String completed)
      throws IOException {
    var command = new ArrayList<>(List.of("bash", "-c", TAB, folder.resolve("script").toString()));
    command.addAll(List.of(typed.split(" ", -1)));
    // Bash warns on standard error that nobody pressed a key.
    var bash = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();

    assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip())
        .isEqualTo(completed);
  }
}
