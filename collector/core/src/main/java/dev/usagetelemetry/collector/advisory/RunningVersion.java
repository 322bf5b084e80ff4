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
   * A placeholder for the components of a node whose policy removed that section from its message.
   */
  public static final RunningVersion WITHHELD = new RunningVersion("withheld components", "");

  /** A placeholder for whatever a node or a service reported on a day whose file is unreadable. */
  public static final RunningVersion UNREADABLE = new RunningVersion("unreadable messages", "");

  /** Returns whether the message says that the server has this part. */
  public boolean isReported() {
    return !version.isEmpty();
  }

  /**
   * Returns whether a real version was reported. A version of only zeros does not count, because an
   * agent sends that when it cannot read the version.
   */
  public boolean hasVersion() {
    return isReported()
        && PlacedVersion.of(version).isPresent() == PlacedVersion.ofServer(version).isPresent();
  }
}
