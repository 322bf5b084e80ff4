package dev.usagetelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests the jar that we ship. */
class BuiltJarIT {

  private static final long MAX_BYTES = 5_000_000;
  private static final int MAX_ENTRIES = 100;
  private static final int JAVA_7 = 51;
  private static final int JAVA_8 = 52;
  private static final int JAVA_17 = 61;

  /** The name of every file in the jar starts with one of these. */
  private static final List<String> PREFIXES =
      List.of(
          "META-INF/MANIFEST.MF",
          "META-INF/LICENSE",
          "META-INF/NOTICE",
          "META-INF/sbom/",
          "dev/usagetelemetry/entry/",
          "agent/dev/usagetelemetry/",
          "agent/java/lang/UsageTelemetryDispatcher.classdata",
          "agent/java8/dev/usagetelemetry/",
          "agent/java8/java/lang/UsageTelemetryDispatcher.classdata",
          "agent/java8/tools/jackson/core/",
          "agent/brand.properties",
          "agent/documents/",
          "agent/profiles.index",
          "agent/profiles.heads",
          "agent/profiles/",
          "agent/profile.schema.json",
          "agent/net/bytebuddy/agent/",
          "agent/net/bytebuddy/jar/asm/",
          "agent/tools/jackson/",
          "agent/com/fasterxml/jackson/annotation/",
          "agent/com/samskivert/mustache/",
          "agent/oshi/",
          "agent/org/slf4j/",
          "agent/picocli/");

  private static final Path FILE = Path.of(System.getProperty("agent.jar"));
  private static final Map<String, byte[]> CONTENT = new LinkedHashMap<>();
  private static JarFile jar;

  @BeforeAll
  static void open() throws IOException {
    jar = new JarFile(FILE.toFile());
    for (var entry : Collections.list(jar.entries())) {
      try (var in = jar.getInputStream(entry)) {
        if (entry.getName().endsWith(".pack")) {
          unpack(entry.getName(), in);
        } else if (!entry.isDirectory()) {
          CONTENT.put(entry.getName(), in.readAllBytes());
        }
      }
    }
  }

  private static void unpack(String pack, InputStream content) throws IOException {
    var in = new DataInputStream(content);
    // The files of a start have their whole names.
    var folder =
        pack.replaceFirst("(?<=^agent/|^agent/java8\\.)start\\.pack$|pack$", "").replace('.', '/');
    var lengths = new LinkedHashMap<String, Integer>();
    for (var left = in.readInt(); left > 0; left--) {
      lengths.put(folder + in.readUTF(), in.readInt());
    }
    for (var file : lengths.entrySet()) {
      CONTENT.put(file.getKey(), in.readNBytes(file.getValue()));
    }
    assertThat(in.read()).isEqualTo(-1);
  }

  @AfterAll
  static void close() throws IOException {
    jar.close();
  }

  @Test
  void the_manifest_says_what_the_jvm_and_people_need() throws IOException {
    var manifest = jar.getManifest().getMainAttributes();
    assertThat(manifest.getValue("Premain-Class")).isEqualTo("dev.usagetelemetry.entry.Premain");
    assertThat(manifest.getValue("Agent-Class")).isEqualTo("dev.usagetelemetry.entry.Premain");
    assertThat(manifest.getValue("Main-Class")).isEqualTo("dev.usagetelemetry.entry.Main");
    assertThat(manifest.getValue("Can-Retransform-Classes")).isEqualTo("true");
    assertThat(manifest.getValue("Implementation-Title")).isEqualTo("Usage Telemetry Agent");
    assertThat(manifest.getValue("Implementation-Version")).matches("\\d+\\.\\d+\\.\\d+.*");
    assertThat(manifest.getValue("Implementation-Revision")).matches("[0-9a-f]{40,64}|unknown");
    assertThat(manifest.getValue("Boot-Class-Path")).isNull();
  }

  @Test
  void it_is_small_and_has_few_entries_for_a_jvm_to_read() throws IOException {
    assertThat(Files.size(FILE)).isLessThanOrEqualTo(MAX_BYTES);
    assertThat(jar.size()).isLessThanOrEqualTo(MAX_ENTRIES);
  }

  @Test
  void it_tells_scanners_which_libraries_are_inside() {
    assertThat(files())
        .filteredOn(name -> name.endsWith("/pom.properties"))
        .extracting(name -> name.split("/", -1)[5])
        .containsExactlyInAnyOrder(
            "byte-buddy",
            "byte-buddy-agent",
            "jackson-annotations",
            "jackson-core",
            "jackson-databind",
            "jmustache",
            "oshi-common",
            "picocli",
            "slf4j-api",
            "slf4j-nop");
  }

  @Test
  void its_bill_of_materials_lists_what_is_in_it_and_nothing_more() {
    assertThat(CONTENT)
        .as("the bill of materials, which Maven makes only while it is online")
        .containsKey("META-INF/sbom/usage-telemetry-agent.cdx.json");
    var bill =
        JsonMapper.shared().readTree(CONTENT.get("META-INF/sbom/usage-telemetry-agent.cdx.json"));
    var inside = files().stream().filter(name -> name.endsWith("/pom.properties")).toList();

    assertThat(bill.at("/bomFormat").asString()).isEqualTo("CycloneDX");
    assertThat(bill.at("/components").valueStream())
        .extracting(part -> part.at("/purl").asString())
        .filteredOn(purl -> !purl.contains("/usage-telemetry-"))
        .containsExactlyInAnyOrderElementsOf(inside.stream().map(BuiltJarIT::library).toList());
  }

  /** Group, name and version, as a package URL. */
  private static String library(String pomProperties) {
    var properties = new Properties();
    try {
      properties.load(new ByteArrayInputStream(CONTENT.get(pomProperties)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return "pkg:maven/%s/%s@%s?type=jar"
        .formatted(
            properties.get("groupId"), properties.get("artifactId"), properties.get("version"));
  }

  @Test
  void its_notice_names_each_library_and_holds_what_their_licenses_ask_for() {
    var notice = new String(CONTENT.get("META-INF/NOTICE"), StandardCharsets.UTF_8);

    assertThat(files())
        .filteredOn(name -> name.endsWith("/pom.properties"))
        .allSatisfy(name -> assertThat(notice).contains(name.split("/", -1)[5] + ":"));
    assertThat(notice)
        .contains("INRIA, France Telecom", "Werner Randelshofer", "Andriy Plokhotnyuk")
        .contains("Rafael Winterhalter", "Tatu Saloranta")
        .contains("Michael Bayne", "The OSHI Project Contributors", "QOS.ch");
  }

  @Test
  void oshi_is_one_pack_without_its_class_that_starts_programs() {
    assertThat(jar.stream().map(JarEntry::getName))
        .filteredOn(name -> name.startsWith("agent/oshi"))
        .containsExactly("agent/oshi.pack");
    assertThat(files())
        .contains("agent/oshi/software/common/os/linux/LinuxCgroupInfo.classdata")
        .noneMatch(name -> name.contains("ExecutingCommand"));
  }

  @Test
  void there_is_no_native_code_in_it() {
    assertThat(files()).noneMatch(name -> name.matches(".*\\.(so|dll|dylib|jnilib|a)"));
  }

  @Test
  void there_is_nothing_in_it_that_is_not_expected() {
    assertThat(files()).allMatch(name -> PREFIXES.stream().anyMatch(name::startsWith));
  }

  @Test
  void an_application_can_find_no_class_but_the_entry() {
    assertThat(files())
        .filteredOn(name -> name.endsWith(".class"))
        .isNotEmpty()
        .allMatch(name -> name.startsWith("dev/usagetelemetry/entry/"));
  }

  @Test
  void no_class_is_in_it_twice() {
    assertThat(files())
        .map(name -> name.replaceFirst("^agent/", "").replaceFirst("\\.class(data)?$", ""))
        .doesNotHaveDuplicates();
  }

  @Test
  void the_entry_is_java_8_and_the_rest_at_most_java_17() {
    for (var name : files()) {
      if (name.endsWith(".class")) {
        var refuses = name.matches(".*/(Premain|SteppingAside|Typed)\\.class");
        assertThat(version(name)).as(name).isEqualTo(refuses ? JAVA_7 : JAVA_8);
      } else if (name.endsWith(".classdata")) {
        assertThat(version(name)).as(name).isLessThanOrEqualTo(JAVA_17);
      }
    }
  }

  @Test
  void java_8_finds_a_class_file_that_it_can_load_for_all_that_runs_in_a_server() {
    assertThat(files())
        .filteredOn(
            name -> name.matches("agent/(dev|java|net/bytebuddy/jar|oshi|org)/.*\\.classdata"))
        .filteredOn(name -> !name.startsWith("agent/dev/usagetelemetry/cli/"))
        .map(name -> name.replaceFirst("^agent/(dev|java)/", "agent/java8/$1/"))
        .hasSizeGreaterThan(400)
        .allMatch(name -> version(name) <= JAVA_8);
  }

  @Test
  void every_profile_of_the_sources_is_there_and_every_one_is_in_the_index() throws IOException {
    try (var sources = Files.list(Path.of("../servers"))) {
      var profiles =
          sources.filter(Files::isDirectory).map(folder -> folder.getFileName() + ".json").toList();
      assertThat(files())
          .filteredOn(name -> name.startsWith("agent/profiles/"))
          .containsExactlyInAnyOrderElementsOf(
              profiles.stream().map(name -> "agent/profiles/" + name).toList());
      assertThat(profilesOfTheIndex())
          .containsExactlyInAnyOrderElementsOf(
              profiles.stream().map(name -> name.replace(".json", "")).toList());
    }
  }

  @Test
  void the_schema_in_the_jar_is_the_one_of_the_documents() throws IOException {
    assertThat(CONTENT.get("agent/profile.schema.json"))
        .isEqualTo(Files.readAllBytes(Path.of("../docs/profile.schema.json")));
  }

  /** The id is the second field of each line. */
  private static Set<String> profilesOfTheIndex() {
    return new String(CONTENT.get("agent/profiles.index"), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split("\t", -1)[1])
        .collect(Collectors.toSet());
  }

  @Test
  void no_entry_carries_the_time_of_the_build() {
    assertThat(jar.stream().map(JarEntry::getTime).distinct()).hasSize(1);
  }

  private static Set<String> files() {
    return CONTENT.keySet();
  }

  private static int version(String name) {
    return ByteBuffer.wrap(CONTENT.get(name)).getShort(6);
  }
}
