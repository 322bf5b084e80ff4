package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.Gates;
import dev.usagetelemetry.report.MessagePart;
import dev.usagetelemetry.report.Value;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a profile reads after the values {@code workers} and {@code built} have changed on disk. */
class WithheldValuesTest {

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "let": {
            "workers": "number(resource('shop.properties', 'workers'), 1, 1000)",
            "orDefault": ["workers", "4"],
            "built": "resource('shop.properties', 'version')",
            "unset": "resource('shop.properties', 'keystore')",
            "release": ["built", "server.version"]
          },
          "message": {
            "version": { "version": "release" },
            "tag": { "version": "built" },
            "oldest": { "version": "union(built, server.version)" },
            "isOld": { "flag": "release starts '1.'" },
            "size": { "token": { "workers > 16": "Large", "true": "Small" } },
            "node": { "id": "built", "else": "zero" },
            "plugins": { "versions": "union('Mail', 'Ldap')", "token": "it", "of": ["Mail", "Ldap"],
                         "version": "built if it = 'Mail' else server.version" }
          }
          """);

  static final class Shop {
    final String version = "1.0.0";
  }

  private final Shop shop = new Shop();
  private final CapturedObjects captured = new CapturedObjects();
  private Path file;
  private URLClassLoader classPath;
  private Class<?> host;

  @BeforeEach
  void changeTheFileAfterTheFirstMessage(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("shop.properties"), "workers=64\nversion=1.0.0");
    classPath = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null);
    host = new CopyingLoader(classPath).copyFrom(folder.toUri().toURL(), Shop.class);
    captured.keep(PROFILE.hooks().get(0), host, shop);
    assertThat(value("workers = 64 and built = '1.0.0' and not unset exists")).isEqualTo(true);
    Files.writeString(file, "workers=8\nversion=2.0.0");
  }

  @AfterEach
  void closeTheClassPath() throws IOException {
    classPath.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workers exists",
        "not workers exists",
        "workers exists and workers > 4",
        "workers exists or false",
        "orDefault",
        "workers if workers exists else 4",
        "sum(workers, 1)",
        "max(workers, 1)",
        "count(union(workers, 1))",
        "count(union(1, 2)[where it = 1 or workers > 4])",
        "none(union(1, 2), it = 1 and workers > 4)",
        "'2.0.0' in union(built, 'other')"
      })
  void no_expression_takes_a_withheld_value_for_a_missing_one(String expression) {
    assertThatThrownBy(() -> value(expression)).hasMessageContaining("has changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tag", "isOld", "size", "node"})
  void a_field_that_needs_a_withheld_value_fails_even_after_a_version_has_done_without(String key) {
    var readings = readings();
    Gates.read(readings, field("version"));
    assertThatThrownBy(() -> Gates.read(readings, field(key))).hasMessageContaining("has changed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          workers > 4 or true                          | true
          workers > 4 and false                        | false
          unset exists                                 | false
          resource('none.properties', 'workers') exists | false
          manifest('Build-Tag') exists                 | false
          """)
  void what_is_known_without_the_withheld_value_is_still_read(String expression, boolean expected) {
    assertThat(value(expression)).isEqualTo(expected);
  }

  @Test
  void a_version_still_comes_from_its_other_sources() {
    assertThat(Gates.read(readings(), field("version"))).contains(new Value.Version("1.0.0"));
    assertThat(Gates.read(readings(), field("oldest"))).contains(new Value.Version("1.0.0"));
    assertThat(Gates.read(readings(), field("plugins")))
        .contains(
            new MessagePart.Versions(
                Map.of("Mail", new Value.Version("0.0.0"), "Ldap", new Value.Version("1.0.0"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "unset"                      | 3.0.0
          ["built", "server.version"]  | 1.0.0
          ["built", "'1.1.0'"]         | 1.1.0
          """)
  void a_release_stands_in_only_for_a_missing_version(String source, String expected) {
    assertThat(Gates.read(readings(), backedByRelease(source)))
        .contains(new Value.Version(expected));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"built\"", "[\"unset\", \"built\"]", "[\"built\", \"unset\"]"})
  void a_release_does_not_stand_in_for_a_withheld_version(String source) {
    assertThatThrownBy(() -> readings().read(backedByRelease(source)))
        .hasMessageContaining("has changed");
  }

  @Test
  void a_release_does_not_stand_in_for_the_version_of_unloaded_classes() throws IOException {
    captured.keep(PROFILE.hooks().get(0), new CopyingLoader(null).copy(Shop.class), shop);
    while (captured.hostClass() != null) {
      System.gc();
    }

    assertThat(readings().read(backedByRelease("\"manifest('Build-Tag')\""))).isNull();
  }

  private static Field backedByRelease(String source) {
    var parts =
        """
        "let": { "built": "1", "unset": "1" }, "message": { "version": { "version": %s } }
        """;
    var profile = OneServer.profile(parts.formatted(source)).withVersion(Optional.of("3.0.0"));
    return (Field) profile.message().get("version");
  }

  @Test
  void an_opt_out_reads_the_current_file_and_fails_if_it_cannot() throws IOException {
    var condition = OneServer.alternatives(PROFILE, "workers exists and workers = 8");
    assertThat(readings(Purpose.SWITCH).holds(condition)).isTrue();

    Files.writeString(file, "workers=8\nfolder=C:\\users");

    assertThatThrownBy(() -> readings(Purpose.SWITCH).holds(condition))
        .hasMessageContaining("unreadable");
  }

  private static Field field(String key) {
    return (Field) PROFILE.message().get(key);
  }

  private @Nullable Object value(String expression) {
    return readings().first(OneServer.alternatives(PROFILE, expression), null);
  }

  private Readings readings() {
    return readings(Purpose.INTERNAL);
  }

  private Readings readings(Purpose purpose) {
    return new Readings(
        purpose, PROFILE.lets(), captured, Counts.NONE, type -> {}, () -> new Class<?>[] {host});
  }
}
