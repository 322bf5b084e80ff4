package dev.usagetelemetry.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each source of settings asks for a service label, by the policy's key and by its header field.
 */
class OnlyAPolicyLabelsTest {
  enum Source {
    ARGUMENTS,
    PROPERTY,
    VARIABLE,
    FILE,
    VENDORS_JAR,
    DISTRIBUTION
  }

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void the_key_is_refused_or_has_no_effect(Source source) throws Exception {
    assertThat(read(source, "company", "Control").company()).contains("Control");
    try {
      assertThat(read(source, "service-from", "OTEL_SERVICE_NAME").service()).isEmpty();
    } catch (BadSetting refused) {
      assertThat(refused).hasMessageContaining("is not known");
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_header_field_is_refused(Source source) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(source, "headers", "usage-telemetry-SERVICE=planted"))
        .withMessageMatching(".*(the agent sets itself|could be read by others).*");
  }

  private Settings read(Source source, String key, String value) throws Exception {
    var process = new FakeProcess();
    var policy =
        Files.writeString(folder.resolve("policy"), "mode=redirect\nendpoint=https://own.example/");
    process.variables.putAll(
        Map.of("OTEL_SERVICE_NAME", "planted", "USAGE_TELEMETRY_POLICY", policy.toString()));
    var line = key + "=" + value;
    var file = Files.writeString(folder.resolve("settings"), line);
    var defaults = folder.resolve("none");
    var brand = Map.<String, String>of();
    var arguments = "";
    switch (source) {
      case ARGUMENTS -> arguments = line;
      case PROPERTY -> process.properties.put(Key.PROPERTY + key, value);
      case VARIABLE ->
          process.variables.put(
              "USAGE_TELEMETRY_" + key.toUpperCase(Locale.ROOT).replace('-', '_'), value);
      case FILE -> process.variables.put("USAGE_TELEMETRY_CONFIG", file.toString());
      case VENDORS_JAR ->
          brand = SettingsFile.read((line + "\nendpoint=https://vendor.example/").getBytes(UTF_8));
      case DISTRIBUTION -> defaults = file;
    }
    return Settings.read(arguments, process, brand, defaults.toFile());
  }
}
