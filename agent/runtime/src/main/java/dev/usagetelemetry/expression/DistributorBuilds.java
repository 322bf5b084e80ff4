package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.regex.Pattern;

/**
 * Appends {@code +build} to the version of a development build, or of a server that a distributor
 * has built and may have patched without changing its number. No advisory matches such a version
 * (contributing/decisions/0032).
 */
final class DistributorBuilds {

  /**
   * Matches the folders in which the packages of Debian, Fedora, SUSE and their relatives put jars.
   */
  private static final Pattern PLACE = Pattern.compile("file:.*/usr/share/(java|maven-repo)/.*");

  /**
   * Matches the suffixes that distributors and development builds add to a version. They are cut
   * off before sending, so that without a marker the build would pass for the official release.
   */
  private static final Pattern SUFFIX =
      Pattern.compile(
          "(?i)(?<![a-z])(deb|debian|dfsg|ubuntu|el(?=\\d)|suse|amzn|cdh|mapr|jbossorg|atlassian|tuxcare|dev|preview|milestone|nightly)(?![a-z])");

  private DistributorBuilds() {}

  /**
   * Returns the release version that a text begins with, plus {@code +build}, if a suffix or the
   * jar's location shows a distributor's or a development build. Otherwise returns the text
   * unchanged.
   *
   * @param jar the URL that the server's classes came from; empty if it is not known
   */
  static String marked(String text, String jar) {
    if (!PLACE.matcher(jar).matches() && !SUFFIX.matcher(text).find()) {
      return text;
    }
    return VersionText.beginningOf(text)
        .filter(version -> PlacedVersion.of(version).isPresent())
        .map(version -> version + VersionText.BUILD)
        .filter(StringShape.VERSION::fits)
        .orElse(text);
  }
}
