package dev.usagetelemetry.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.cli.check.Shop;
import dev.usagetelemetry.profile.ProfileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfileDraftTest {

  private static final Path CLASSES = Path.of("target/test-classes");
  private static final String SHOP = Shop.class.getName();
  private static final String STALL_FILE = Shop.Stall.class.getName().replace('.', '/') + ".class";

  @Test
  void drafts_a_valid_profile() throws Exception {
    var first = ProfileDraft.of(SHOP, List.of(CLASSES));
    assertThat(first)
        .contains("\"on\": \"exit of " + SHOP + ".open(int)\", \"means\": \"started\"")
        .contains("\"on\": \"entry of " + SHOP + ".close()\", \"means\": \"stopping\"")
        .contains("\"version\": [\"server.getVersion()\"")
        .contains("\"crowded\": { \"flag\": \"server.isCrowded()\"")
        .contains("\"maxCustomers\": { \"number\": \"server.getMaxCustomers()\"")
        .contains("\"shelves\": { \"count\"")
        .contains("\"tills\": { \"count\"");
    assertResolves(first, CLASSES);
  }

  @Test
  void drafts_a_stored_key_as_a_comment_that_works_without_its_slashes() throws Exception {
    var draft = ProfileDraft.of(SHOP, List.of(CLASSES));
    var enabled = draft.replace("// \"pseudonymKey\"", "\"pseudonymKey\"");

    assertThat(ProfileReader.read(draft).hasKey()).isFalse();
    assertThat(ProfileReader.read(enabled).storesKey()).isTrue();
  }

  @Test
  void drafts_no_accessor_of_a_data_class_twice() throws Exception {
    assertThat(ProfileDraft.of(Depot.class.getName(), List.of(CLASSES)))
        .contains("server.config.getMaxShelves()")
        .doesNotContain("component1", "component2");
  }

  @Test
  void does_not_fall_back_on_the_version_of_another_system() throws Exception {
    var ferry = "static(" + Ferry.class.getName() + ").";
    assertThat(ProfileDraft.of(Ferry.class.getName(), List.of(CLASSES)))
        .contains("[\"" + ferry + "FERRY_VERSION\", \"manifest(class(");
  }

  @Test
  void drafts_no_version_from_a_method_that_does_more_than_read() throws Exception {
    var first = ProfileDraft.of(Ferry.class.getName(), List.of(CLASSES));
    assertThat(first).contains("FERRY_VERSION").doesNotContain("getVersion");
    assertResolves(first, CLASSES);
  }

  @Test
  void an_iterator_in_a_field_is_not_counted() throws Exception {
    var first = ProfileDraft.of(Ferry.class.getName(), List.of(CLASSES));
    assertThat(first).contains("server.cars").doesNotContain("server.route");
    assertResolves(first, CLASSES);
  }

  @Test
  void waits_for_a_future_only_if_every_start_method_returns_one() throws Exception {
    assertThat(ProfileDraft.of(SHOP + "$Online", List.of(CLASSES)))
        .contains("$Online.start()\", \"if\": \"return completes\", \"means\": \"started\"");
    assertThat(ProfileDraft.of(SHOP + "$Branch", List.of(CLASSES)))
        .contains("$Branch.start(..)\", \"if\": \"return completes\", \"means\": \"started\"");
    assertThat(ProfileDraft.of(SHOP + "$Stall", List.of(CLASSES)))
        .contains("$Stall.start(..)\", \"means\": \"started\"");
  }

  @Test
  void suggests_an_implementation_for_an_interface() {
    assertThatThrownBy(() -> ProfileDraft.of(SHOP + "$Opener", List.of(CLASSES)))
        .hasMessageEndingWith("your server's class, such as " + SHOP + "$Corner");
  }

  @Test
  void drafts_a_profile_for_a_server_without_a_version(@TempDir Path folder) throws Exception {
    var jar = folder.resolve("stall.jar");
    var manifest = "Manifest-Version: 1.0\n".getBytes(UTF_8);
    var stall = CopyingLoader.classFile(Shop.Stall.class);
    Jars.write(jar, Map.of("META-INF/MANIFEST.MF", manifest, STALL_FILE, stall));

    var first = ProfileDraft.of(SHOP + "$Stall", List.of(jar));

    assertThat(first).contains("// the jar states no version");
    assertResolves(first, jar);
  }

  @Test
  void the_body_of_a_thread_has_started_when_it_begins() throws Exception {
    assertThat(ProfileDraft.of(Worker.class.getName(), List.of(CLASSES)))
        .contains("once it is up\n")
        .contains("\"entry of " + Worker.class.getName() + ".run()\", \"means\": \"started\"");
  }

  @Test
  void reads_a_jar_that_begins_with_a_shell_script(@TempDir Path folder) throws Exception {
    var jar = folder.resolve("executable.jar");
    Files.writeString(jar, "#!/bin/bash\nexec java -jar \"$0\"\n");
    Jars.write(
        jar, Map.of("BOOT-INF/classes/" + STALL_FILE, CopyingLoader.classFile(Shop.Stall.class)));
    assertThat(ProfileDraft.of(SHOP + "$Stall", List.of(jar))).contains("$Stall.start(..)");
  }

  @Test
  void looks_into_the_objects_that_hold_the_configuration() throws Exception {
    var first = ProfileDraft.of(Harbor.class.getName(), List.of(CLASSES));

    assertThat(first)
        .contains("\"hashingEnabled\": { \"flag\": \"server.configService.docks.hashingEnabled()")
        .contains("\"maxShips\": { \"number\": \"server.configService.docks.maxShips()")
        .doesNotContain("port()", "secretNumber", "hashCode");
    assertResolves(first, CLASSES);
  }

  @Test
  void a_class_that_can_be_closed_or_starts_something_may_start_in_its_constructor()
      throws Exception {
    for (var server : List.of(ClosingEngine.class, StartingEngine.class)) {
      var first = ProfileDraft.of(server.getName(), List.of(CLASSES));
      assertThat(first)
          .contains("\"construction of " + server.getName() + "(..)\", \"means\": \"started\"");
      assertResolves(first, CLASSES);
    }
    assertThatThrownBy(() -> ProfileDraft.of(Engine.class.getName(), List.of(CLASSES)))
        .hasMessageEndingWith("such as " + ClosingEngine.class.getName());
  }

  @Test
  void drafts_fields_that_have_no_getter_and_lists_the_constants_of_enums() throws Exception {
    var first = ProfileDraft.of(Kiosk.class.getName(), List.of(CLASSES));

    assertThat(first)
        .contains("[\"server.version\"", "\"flag\": \"server.compression\"")
        .contains("\"number\": \"server.cacheSize\"", "\"flag\": \"server.isBackup()\"")
        .contains("\"server.storage\", \"of\": { \"IN_MEMORY\": \"InMemory\", \"S3\": \"S3\" }")
        .doesNotContain("server.backup", "server.port", "startedAt", "hashSeed", "instances");
    assertResolves(first, CLASSES);
  }

  static final class Kiosk {
    enum Storage {
      IN_MEMORY,
      S3
    }

    static int instances;
    String version = "1.0.0";
    boolean compression;
    Storage storage = Storage.S3;
    boolean backup;
    int cacheSize;
    int portNumber;
    int hashSeed;
    long startedAt;

    void start() {}

    boolean isBackup() {
      return backup;
    }
  }

  interface Engine {
    void close();
  }

  static final class ClosingEngine implements Engine {
    @Override
    public void close() {}
  }

  static final class StartingEngine {
    StartingEngine(Thread worker) {
      worker.start();
    }
  }

  record Depot(DepotConfig config, List<String> component2) {
    public void start() {}
  }

  /** With the accessors that Kotlin writes for a data class. */
  record DepotConfig(int getMaxShelves, int component1) {}

  static final class Worker implements Runnable {
    @Override
    public void run() {}
  }

  private static void assertResolves(String first, Path place) throws Exception {
    var profile = ProfileReader.read(first);
    assertThat(new ProfileCheck(profile, Map.of("one", List.of(place))).findings()).isEmpty();
  }
}
