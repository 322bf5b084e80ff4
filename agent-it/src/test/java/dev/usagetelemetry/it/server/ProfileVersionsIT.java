package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Differences;
import dev.usagetelemetry.it.assertion.ProfileResolves;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code check} on every built-in profile against the oldest and the newest listed version,
 * and with {@code -Pall-versions} against all, without starting a server. {@code
 * -Dit.write-pages=true} records the differences for the pages.
 */
class ProfileVersionsIT {

  static List<ServerFolder> profiles() throws IOException {
    return ServerFolder.selected().stream()
        .filter(each -> TestedVersions.exist(each.host()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void every_field_resolves_in_the_oldest_and_the_newest_version_or_is_said_to_be_absent(
      ServerFolder folder) throws Exception {
    var id = folder.id();
    var server = folder.host();
    var versions = new TreeMap<String, Path>();
    for (var version : List.of(TestedVersions.oldest(server), TestedVersions.newest(server))) {
      versions.put(version, ServerFiles.of(server, version));
    }
    var differences = Differences.in(ProfileResolves.assertResolves(id, versions));
    if (Boolean.getBoolean("it.write-pages")) {
      Differences.write(id, differences);
    }
    assertThat(differences).isEqualTo(Differences.of(id));
    var selected = TestedVersions.selectedForThisRun(server);
    if (!versions.keySet().containsAll(selected)) {
      for (var version : selected) {
        versions.put(version, ServerFiles.of(server, version));
      }
      ProfileResolves.assertResolves(id, versions);
    }
  }
}
