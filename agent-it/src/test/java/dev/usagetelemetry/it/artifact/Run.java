package dev.usagetelemetry.it.artifact;

import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A version of a server, and the JDK to run it on. */
public record Run(String version, int feature, Path jdk) {

  /** The releases that the agent is tested on, and that servers support. */
  private static final List<Integer> LONG_TERM = List.of(25, 21, 17);

  /** A version on the JDK under test. */
  public static Run of(String version) {
    return new Run(version, Built.jdkFeatureRelease(), Built.jdk());
  }

  /** The newest version on the JDK under test. */
  public static Run newest(String server) throws IOException {
    return of(TestedVersions.newest(server));
  }

  /**
   * Each version that this run tests, on the JDK under test, and also on the other one that the
   * list of versions names.
   */
  public static List<Run> allOf(String server) throws IOException {
    var runs = new ArrayList<Run>();
    for (var version : TestedVersions.selectedForThisRun(server)) {
      runs.add(of(version));
      var other = TestedVersions.otherJdk(server, version);
      if (other.isPresent() && other.get() != Built.jdkFeatureRelease()) {
        runs.add(of(version).within(other.get(), other.get()));
      }
    }
    return runs;
  }

  /**
   * The same version on a JDK that it supports: this one if possible, or another installed one. If
   * there is no such JDK, the test fails.
   *
   * @param lowest feature release that it runs on
   * @param highest feature release that it runs on
   */
  public Run within(int lowest, int highest) throws IOException {
    if (lowest <= feature && feature <= highest) {
      return this;
    }
    for (var other : LONG_TERM) {
      var installed = Jdk.of(other);
      if (lowest <= other && other <= highest && installed.isPresent()) {
        return new Run(version, other, installed.get());
      }
    }
    throw new AssertionError(
        "%s needs a JDK from %s to %s, and none is installed".formatted(version, lowest, highest));
  }

  /** Names the case in the test report. */
  @Override
  public String toString() {
    return version + " on " + feature;
  }
}
