package dev.usagetelemetry.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the Linux distribution from {@code os-release}; in a container, that of the image. OSHI's
 * class is not used, since it starts {@code uname} (contributing/decisions/0018).
 */
public final class Distribution {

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

  public static final List<String> TOKENS = IDS.tokensAnd(TokenTable.OTHER);

  /**
   * Matches a {@code VERSION_ID} that is a release number. Rolling distributions have a date or a
   * build number there instead.
   */
  private static final Pattern RELEASE = Pattern.compile("([1-9][0-9]{0,3})(?:\\..*)?");

  private final Path root;

  public Distribution(Path root) {
    this.root = root;
  }

  public Optional<String> name() {
    return IDS.findOrOther(entry("ID"));
  }

  /**
   * Returns the major version of the Linux distribution; 0 if the version is unknown or the agent
   * does not know the distribution.
   */
  public long release() {
    var version = RELEASE.matcher(entry("VERSION_ID"));
    return IDS.find(entry("ID")).isPresent() && version.matches()
        ? Long.parseLong(version.group(1))
        : 0;
  }

  /**
   * Returns a value from {@code os-release}, or an empty text. The file is a shell script: values
   * may be quoted, and the last assignment counts.
   */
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
