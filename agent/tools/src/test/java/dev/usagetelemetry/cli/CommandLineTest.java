package dev.usagetelemetry.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.SetSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {

  @ParameterizedTest
  @ValueSource(strings = {"help", "--help", "-h", ""})
  void help_names_every_command(String line) {
    var help = run(line);
    assertThat(help.exit()).isZero();
    assertThat(help.out()).contains("version", "dictionary", "receive", "_OPTOUT=true");
    assertThat(help.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"help", "version --help", "dictionary kafka", "dictionary kafka --format html"})
  void fails_if_standard_output_cannot_be_written(String line) {
    var full =
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("No space left on device");
              }
            });
    var err = new ByteArrayOutputStream();
    var status = Commands.run(line.split(" ", -1), full, new PrintStream(err, true, UTF_8));

    assertThat(status).isEqualTo(1);
    assertThat(CommandRun.text(err))
        .isEqualTo("Some of the output is lost: standard output is full or closed.\n");
  }

  /** On Windows, picocli takes a variable of Git Bash for a terminal, and adds colors. */
  @Test
  @SetSystemProperty(key = "picocli.ansi", value = "false")
  void the_help_of_every_command_lists_its_exit_codes() {
    for (var command : Commands.all().keySet()) {
      var help = run(command + " --help");
      assertThat(help.exit()).as(command).isZero();
      assertThat(help.out()).as(command).contains("Usage: " + command, "2   wrong usage");
      assertThat(run("help " + command)).isEqualTo(help);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          recieve               | Unknown command "recieve", did you mean "receive"? Try "help".
          version 2             | version: Unmatched argument at index 0: '2'. Try "version --help".
          dictionary            | dictionary: Missing required parameter: 'PROFILE'. Try "dictionary --help".
          receive --port        | receive: Missing required parameter for option '--port' (N). Try "receive --help".
          receive --port http   | receive: Invalid value for option '--port': 'http' is not an int. Try "receive --help".
          receive --port 65536  | receive: --port must be a number from 0 to 65535. Try "receive --help".
          verify --seconds 0 -- x | verify: --seconds must be 1 or more. Try "verify --help".
          brand out.jar         | brand: nothing to bake in: use --set or --profile. Try "brand --help".
          brand out.jar --alias vendor | brand: --alias and --storepass-env need --keystore. Try "brand --help".
          brand out.jar --set optout=true | brand: --set optout cannot be baked in. Try "brand --help".
          brand out.jar --keystore none.p12 | brand: --keystore needs --alias and --storepass-env. Try "brand --help".
          brand out.jar --set endpoint= | brand: --set endpoint has no value. Try "brand --help".
          brand out.jar --set consent="" | brand: --set consent has no value. Try "brand --help".
          brand out.jar --set headers=Key=${env.TOKEN} | brand: --set headers has a placeholder ${...} that was not replaced. Try "brand --help".
          brand out.jar --profile h2 --release 1.0.${build} | brand: --release has a placeholder ${...} that was not replaced. Try "brand --help".
          brand out.jar --set config=x | brand: --set config cannot be baked in. Try "brand --help".
          brand out.jar --set endpoint=http://x/ | brand: setting endpoint in --set must be https, since its host is not localhost, 127.x.x.x or [::1]. Try "brand --help".
          brand out.jar --set headers=Key | brand: setting headers in --set is not NAME=VALUE,NAME=VALUE. Try "brand --help".
          brand out.jar --set console=NEVER | brand: --set console cannot be baked in. Try "brand --help".
          brand out.jar --profile kafka --profile kafka | brand: --profile names two profiles with the id kafka. Try "brand --help".
          receive --port -1     | receive: --port must be a number from 0 to 65535. Try "receive --help".
          """)
  void wrong_usage_prints_one_line_and_exits_with_2(String line, String complaint) {
    assertThat(run(line)).isEqualTo(new CommandRun(2, "", complaint + "\n"));
  }

  @Test
  void brand_refuses_a_name_that_the_jvm_could_not_decode() {
    var run = run("brand out.jar --set company=M\uFFFD\uFFFDller");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("--set company", "locale", "LC_ALL=C.UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          receive --port 0 --file /no/such/folder/m | receive: cannot write to the file given with --file
          dictionary /tmp           | dictionary: the profile /tmp is a folder
          dictionary /dev/null      | dictionary: the profile /dev/null is not a regular file
          preview 999999999         | preview: process 999999999 cannot be reached: no such process
          preview 99999999999999999999 | preview: process 99999999999999999999 cannot be reached: no such process
          ledger verify /tmp        | ledger: the ledger /tmp is a folder
          dictionary kafkaa         | dictionary: no built-in profile or file is named kafkaa, did you mean "kafka"?
          dictionary kafka --diff /no/such.jar | dictionary: no such jar: /no/such.jar
          ledger show /no/such/file | ledger: no such ledger: /no/such/file
          verify -- no-such-thing   | verify: cannot run "no-such-thing": there is no such program
          brand /dev/null/my.jar --set company=C | brand: not a folder: /dev/null
          check kafka --classpath /no/such.jar:/nor/this | check: no such file or folder: /no/such.jar
          version                   | version: the jar's manifest cannot be read
          """)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "paths of Unix")
  void a_failure_prints_one_line_and_exits_with_1(String line, String complaint) {
    assertThat(run(line)).isEqualTo(new CommandRun(1, "", complaint + "\n"));
  }

  @Test
  void a_failed_optout_ends_with_the_way_that_always_works() {
    var result = run("optout 999999999");

    assertThat(result.err().lines())
        .containsExactly(
            "optout: process 999999999 cannot be reached: no such process",
            "To be sure that nothing is sent, set DO_NOT_TRACK=true in the server's environment,"
                + " and restart it.");
  }

  @Test
  void a_mistake_in_a_profile_is_named_with_its_line(@TempDir Path folder) throws Exception {
    var wrong = Files.writeString(folder.resolve("wrong.json"), "{\n  \"idd\": 1\n}");
    assertThat(run("dictionary " + wrong).err())
        .endsWith("wrong.json:2: unknown key \"idd\", did you mean \"id\"?\n");
  }

  /** An escape sequence in a file's name could move the cursor. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no such file names")
  void a_failure_repeats_no_control_character() {
    assertThat(run("ledger verify a\u001B[2Jb").err())
        .isEqualTo("ledger: no such ledger: a?[2Jb\n");
    assertThat(run("ledger check a\u001B[2Jb").err())
        .startsWith("ledger: ")
        .doesNotContain("\u001B");
  }

  private static CommandRun run(String line) {
    return CommandRun.of(line.isEmpty() ? new Object[0] : line.split(" ", -1));
  }
}
