package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;

/**
 * A product, component or library on a server, with the version that the server's message reports.
 *
 * @param version empty if the message has no version for this part, in which case the server may
 *     not have the part at all
 */
public record RunningVersion(String id, String version) {

  /**
   * A placeholder for the parts whose versions were dropped by the intake or deleted, so that they
   * cannot be checked.
   */
  public static final RunningVersion LOST =
      new RunningVersion("parts whose versions were dropped", "");

  /**
   * A placeholder for the components of a node whose organization's policy withholds them from its
   * messages.
   */
  public static final RunningVersion WITHHELD = new RunningVersion("withheld components", "");

  /** A placeholder for whatever a node or a service reported on a day whose file is unreadable. */
  public static final RunningVersion UNREADABLE = new RunningVersion("unreadable messages", "");

  /** Returns whether the message says that the server has this part. */
  public boolean isReported() {
    return !version.isEmpty();
  }

  /**
   * Returns whether a version was reported that is not only zeros, which an agent sends when it
   * cannot read the version.
   */
  public boolean hasVersion() {
    return isReported()
        && PlacedVersion.of(version).isPresent() == PlacedVersion.ofServer(version).isPresent();
  }
}
