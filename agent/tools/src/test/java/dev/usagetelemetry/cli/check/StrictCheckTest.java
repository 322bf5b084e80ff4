package dev.usagetelemetry.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The notes that {@code check --strict} turns into errors, in classes that javac has made. */
class StrictCheckTest {

  private static final String TWO_PLACES =
      "'x': { 'on': ['entry of Till.sell()', 'entry of Till.vend()'], 'keep': 'count' }";

  private static final String RESIZED =
      "'x': { 'on': 'exit of Till.resize(..)', 'take': 'argument 1' }";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        TWO_PLACES,
        "'x': { 'on': 'entry of Till.sell()', 'keep': 'all',"
            + " 'until': ['exit of Till.sell()', 'exit of Till.vend()'] }",
        "'x': { 'on': 'exit of Till.vend()', 'means': 'started' }"
      })
  void a_place_that_no_version_has_fails_only_the_strict_check(String capture) throws Exception {
    var classes = compile("new", "-g", "");

    var plain = CommandRun.of("check", profile(capture), "--classpath", classes, "--strict=false");
    var strict = CommandRun.of("check", profile(capture), "--classpath", classes, "--strict");

    assertThat(plain.exit()).as(plain.out()).isZero();
    assertThat(plain.out()).containsPattern("note +capture.x: .*Till.vend exists in no version");
    assertThat(strict.exit()).isEqualTo(1);
    assertThat(strict.out()).containsPattern("error +capture.x: .*Till.vend exists in no version");
  }

  @Test
  void a_place_of_another_checked_version_passes() throws Exception {
    var older = compile("old", "-g", "void vend() {}");
    var newer = compile("new", "-g", "");

    var checked =
        CommandRun.of(
            "check", profile(TWO_PLACES), "--strict", "--classpath", older, "--classpath", newer);

    assertThat(checked.exit()).as(checked.out()).isZero();
  }

  @Test
  void an_assigned_argument_is_refused_in_a_class_without_local_variables() throws Exception {
    var stripped = compile("stripped", "-g:none", "");
    var described = compile("described", "-g", "");

    var plain = CommandRun.of("check", profile(RESIZED), "--classpath", stripped);

    assertThat(plain.exit()).isEqualTo(1);
    assertThat(plain.out())
        .containsPattern("error +capture.x: .* overwrites that argument.*javac -g.*at the entry");
    assertThat(CommandRun.of("check", profile(RESIZED), "--strict", "--classpath", described).out())
        .startsWith("0 findings");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'x': { 'on': 'entry of Till.resize(..)', 'take': 'argument 1' }",
        "'x': { 'on': 'exit of Till.resize(..)', 'take': 'argument 2' }",
        "'x': { 'on': 'exit of Till.resize(..)', 'keep': 'count' }"
      })
  void a_hook_that_does_not_read_the_assigned_argument_passes(String capture) throws Exception {
    var stripped = compile("stripped", "-g:none", "");

    assertThat(CommandRun.of("check", profile(capture), "--strict", "--classpath", stripped).out())
        .startsWith("0 findings");
  }

  private Path compile(String version, String debugOption, String member) throws IOException {
    var classes = Files.createDirectories(folder.resolve(version));
    var source =
        Files.writeString(
            classes.resolve("Till.java"),
            """
            class Till {
              void open() {}
              void sell() {}
              void resize(int size, int other) { if (size <= 0) size = 16; }
              %s
            }
            """
                .formatted(member));
    var javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(System.out, System.err, debugOption, source.toString())).isZero();
    return classes;
  }

  private Path profile(String capture) throws IOException {
    var json =
        """
        { 'id': 'till', 'product': 'Till', 'message': {},
          'capture': { 'till': { 'on': 'exit of Till.open()', 'means': 'started' }, %s } }
        """;
    return Files.writeString(
        folder.resolve("till.json"), json.formatted(capture).replace('\'', '"'));
  }
}
