package dev.usagetelemetry.collector.fleet;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A release in a synthetic fleet. Its dates are relative to the fleet's last day, so that every
 * fleet of some weeks sees an upgrade.
 *
 * @param date the first day on which nodes can run this release
 * @param supportEnds the first day without support
 */
public record SyntheticRelease(String version, LocalDate date, LocalDate supportEnds) {

  /**
   * The index of the "bad" release, the second newest. Some installations that upgrade to it are
   * never seen again.
   */
  static final int BAD = 1;

  private static final int SUPPORTED_DAYS = 365;

  private static final Map<String, List<String>> VERSIONS =
      Map.of(
          "kafka",
          List.of(
              "4.4.0", "4.3.1", "4.3.0", "4.2.1", "4.1.1", "4.1.0", "4.0.0", "3.9.2", "3.9.1",
              "3.8.1", "3.7.2", "3.6.2"),
          "tomcat",
          List.of(
              "11.0.29", "11.0.27", "11.0.21", "11.0.20", "11.0.18", "11.0.15", "11.0.10", "11.0.2",
              "10.1.59", "10.1.1", "9.0.117", "9.0.98"),
          "cassandra",
          List.of(
              "5.0.9", "5.0.8", "5.0.7", "5.0.6", "5.0.5", "5.0.4", "5.0.2", "5.0.0", "4.1.10",
              "4.1.8", "4.1.3", "4.0.12"));

  private static final List<String> OF_OTHERS =
      List.of(
          "3.10.0", "3.9.1", "3.9.0", "3.8.0", "3.7.0", "3.6.2", "3.5.0", "3.4.0", "3.3.0", "3.2.1",
          "3.1.0", "3.0.0");

  /**
   * Returns a product's releases, newest first. The newest is dated two weeks before {@code last},
   * the fleet's last day, and the gaps grow with age.
   */
  static List<SyntheticRelease> of(String product, LocalDate last) {
    var releases = new ArrayList<SyntheticRelease>();
    for (var version : VERSIONS.getOrDefault(product, OF_OTHERS)) {
      var back = releases.size();
      var date = last.minusDays(14 + 21L * back + 4L * back * back);
      releases.add(new SyntheticRelease(version, date, date.plusDays(SUPPORTED_DAYS)));
    }
    return List.copyOf(releases);
  }

  public String line(String product) {
    return "%s %s %s %s".formatted(product, version, date, supportEnds);
  }
}
