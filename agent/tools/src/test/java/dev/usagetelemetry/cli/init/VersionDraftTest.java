package dev.usagetelemetry.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a draft takes the version from, for jars as different builds write them. */
class VersionDraftTest {

  private static final String OWN = "META-INF/maven/dev.usagetelemetry/tram/pom.properties";
  private static final String BUNDLED = "META-INF/maven/org.junit/junit-api/pom.properties";
  private static final String MANIFEST = "META-INF/MANIFEST.MF";
  private static final String NONE = "the jar states no version";

  @TempDir Path folder;

  abstract static class Vehicle {
    void start() {}
  }

  static final class Tram extends Vehicle {}

  @Test
  void takes_the_file_that_maven_has_written_for_the_servers_own_artifact() throws Exception {
    var files = Map.of(BUNDLED, "version=5.0", OWN, "version=1.4.2");
    assertThat(draft(jar("renamed.jar", files, Tram.class, Vehicle.class, Test.class)))
        .contains("[\"resource('" + OWN + "', 'version')\"]");
  }

  @Test
  void takes_no_version_from_the_only_bundled_dependency() throws Exception {
    var files = Map.of(BUNDLED, "version=5.0");
    assertThat(draft(jar("tram-all.jar", files, Tram.class, Vehicle.class, Test.class)))
        .contains(NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"draft", "init"})
  void takes_no_version_from_a_dependency_whose_name_is_part_of_the_class_name(String name)
      throws Exception {
    var files = Map.of("META-INF/maven/org.junit/" + name + "/pom.properties", "version=5.0");
    assertThat(draft(jar("tram-all.jar", files, Tram.class, Vehicle.class, Test.class)))
        .contains(NONE);
  }

  @Test
  void takes_no_version_from_the_jar_of_the_framework_that_has_the_start() throws Exception {
    var framework =
        jar(
            "vehicle-9.0.jar",
            Map.of(
                MANIFEST,
                "Implementation-Version: 9.0\n",
                "META-INF/maven/dev.usagetelemetry/vehicle/pom.properties",
                "version=9.0"),
            Vehicle.class);
    assertThat(draft(jar("plain.jar", Map.of(), Tram.class), framework)).contains(NONE);

    var own = jar("tram.jar", Map.of(MANIFEST, "Implementation-Version: 1.4.2\n"), Tram.class);
    assertThat(draft(own, framework))
        .contains("[\"manifest(class(" + Tram.class.getName() + "), 'Implementation-Version')\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Implementation-Version", "Bundle-Version", "Specification-Version"})
  void takes_the_usual_entries_of_a_manifest(String entry) throws Exception {
    var files = Map.of(MANIFEST, entry + ": 1.4.2\n");
    assertThat(draft(jar("tram-1.4.2.jar", files, Tram.class, Vehicle.class)))
        .contains("'" + entry + "')\"]");
  }

  @Test
  void takes_neither_the_version_of_a_standard_nor_an_unfilled_variable() throws Exception {
    var files =
        Map.of(MANIFEST, "Specification-Version: 4.0\nImplementation-Version: ${version}\n");
    assertThat(draft(jar("tram-1.4.2.jar", files, Tram.class, Vehicle.class))).contains(NONE);
  }

  private Path jar(String name, Map<String, String> files, Class<?>... classes) throws Exception {
    var entries = new HashMap<String, byte[]>();
    files.forEach((path, text) -> entries.put(path, text.getBytes(UTF_8)));
    for (var type : classes) {
      entries.put(type.getName().replace('.', '/') + ".class", CopyingLoader.classFile(type));
    }
    return Jars.write(folder.resolve(name), entries);
  }

  private static String draft(Path... jars) throws Exception {
    return ProfileDraft.of(Tram.class.getName(), List.of(jars));
  }
}
