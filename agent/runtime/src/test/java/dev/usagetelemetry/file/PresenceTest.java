package dev.usagetelemetry.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Unix permissions")
class PresenceTest {

  @TempDir Path folder;

  private Path closed;

  @BeforeEach
  void createFolders() throws IOException {
    setPermissions(folder, "rwxr-xr-x");
    closed = Files.createDirectory(folder.resolve("closed"));
  }

  @Test
  void finds_files_folders_links_and_devices() throws Exception {
    var file = Files.writeString(folder.resolve("file"), "x");
    var link = Files.createSymbolicLink(folder.resolve("link"), file);
    assertThat(of(file)).isEqualTo(Presence.THERE);
    assertThat(of(link)).isEqualTo(Presence.THERE);
    assertThat(of(folder)).isEqualTo(Presence.THERE);
    assertThat(of(Path.of("/dev/null"))).isEqualTo(Presence.THERE);
  }

  @Test
  @Tag("full")
  void reports_a_missing_file_as_not_there() throws Exception {
    assertThat(of(folder.resolve("none"))).isEqualTo(Presence.NOT_THERE);
    assertThat(of(folder.resolve("none/of/these"))).isEqualTo(Presence.NOT_THERE);
    assertThat(AsNobody.with(folder).looksAt(folder.resolve("none/at/all")))
        .isEqualTo("NOT_THERE: does not exist");
  }

  @Test
  void a_broken_or_circular_link_does_not_prove_absence() throws Exception {
    var nowhere = Files.createSymbolicLink(folder.resolve("nowhere"), folder.resolve("gone"));
    var circle = Files.createSymbolicLink(folder.resolve("circle"), folder.resolve("circle"));
    assertThat(of(nowhere)).isEqualTo(Presence.LEADS_NOWHERE);
    assertThat(of(circle)).isEqualTo(Presence.LEADS_NOWHERE);
    assertThat(of(nowhere.resolve("policy"))).isEqualTo(Presence.LEADS_NOWHERE);
    assertThat(of(circle.resolve("policy"))).isEqualTo(Presence.LEADS_NOWHERE);
  }

  @Test
  void a_file_as_parent_does_not_prove_absence() throws Exception {
    var file = Files.writeString(folder.resolve("file"), "x");
    assertThat(of(file.resolve("policy"))).isEqualTo(Presence.LEADS_NOWHERE);
  }

  @Test
  @Tag("full")
  void an_inaccessible_folder_does_not_prove_absence() throws Exception {
    var nobody = AsNobody.with(folder);
    for (var mode : new String[] {"rwx------", "rwxr--r--", "rwx--x--x"}) {
      setPermissions(closed, mode);
      assertThat(nobody.looksAt(closed.resolve("policy")))
          .as(mode)
          .isEqualTo("OUT_OF_SIGHT: is in a folder that this user cannot access");
    }
  }

  @Test
  @Tag("full")
  void a_link_into_an_inaccessible_folder_does_not_prove_absence() throws Exception {
    Files.writeString(closed.resolve("policy"), "mode=off");
    var link = Files.createSymbolicLink(folder.resolve("link"), closed.resolve("policy"));
    setPermissions(closed, "rwx------");
    assertThat(AsNobody.with(folder).looksAt(link))
        .startsWith("LEADS_NOWHERE: ")
        .contains("or one that this user cannot follow");
  }

  @Test
  @Tag("full")
  void an_unreadable_file_is_there() throws Exception {
    var file = Files.writeString(closed.resolve("policy"), "mode=off");
    setPermissions(file, "rw-------");
    assertThat(AsNobody.with(folder).looksAt(file)).isEqualTo("THERE: cannot be read by this user");
  }

  @Test
  void resolves_a_relative_path_against_the_working_directory() {
    assertThat(Presence.of(new File("no-such-file"))).isEqualTo(Presence.NOT_THERE);
  }

  private static Presence of(Path path) {
    return Presence.of(path.toFile());
  }

  private static void setPermissions(Path path, String mode) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }
}
