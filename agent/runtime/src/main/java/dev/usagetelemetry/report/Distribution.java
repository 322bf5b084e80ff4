package dev.usagetelemetry.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the Linux distribution from {@code os-release}; in a container, that of the image. OSHI's
 * class for this starts {@code uname} when it is initialized (decision 0018).
 */
final class Distribution {

  private static final TokenTable IDS =
      new TokenTable()
          .with("AlmaLinux", "almalinux")
          .with("Alpine", "alpine")
          .with("AmazonLinux", "amzn")
          .with("Arch", "arch")
          .with("AzureLinux", "azurelinux", "mariner")
          .with("CentOs", "centos")
          .with("Debian", "debian")
          .with("Fedora", "fedora")
          .with("OracleLinux", "ol")
          .with("Photon", "photon")
          .with("RedHat", "rhel")
          .with("Rocky", "rocky")
          .with("Suse", "sles", "opensuse")
          .with("Ubuntu", "ubuntu")
          .with("Wolfi", "wolfi", "chainguard");

  static final List<String> TOKENS = IDS.tokensAnd(TokenTable.OTHER);

  /** Rolling distributions have a date or a build here, which is no release. */
  private static final Pattern RELEASE = Pattern.compile("([1-9][0-9]{0,3})(?:\\..*)?");

  private final Path root;

  /** Reads below this root of the file system. */
  Distribution(Path root) {
    this.root = root;
  }

  Optional<String> name() {
    return IDS.findOrOther(entry("ID"));
  }

  /** The first number of a listed distribution's version; 0 if it is unknown. */
  long release() {
    var version = RELEASE.matcher(entry("VERSION_ID"));
    return IDS.find(entry("ID")).isPresent() && version.matches()
        ? Long.parseLong(version.group(1))
        : 0;
  }

  /** The file is a shell script: values may be quoted, and the last assignment counts. */
  private String entry(String key) {
    for (var place : List.of("etc/os-release", "usr/lib/os-release")) {
      var file = root.resolve(place);
      if (Files.isRegularFile(file)) {
        return Oshi.lines(file).stream()
            .map(String::strip)
            .filter(line -> line.startsWith(key + "="))
            .map(line -> line.substring(key.length() + 1).replaceAll("[\"']", ""))
            .reduce("", (earlier, later) -> later);
      }
    }
    return "";
  }
}
