package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;

/**
 * A product, component or library on a server.
 *
 * @param version empty if the message has none, in which case the server may not have this software
 *     at all
 */
public record RunningVersion(String id, String version) {

  /**
   * A placeholder for software that cannot be checked, because the collector dropped its version on
   * arrival or deleted it later.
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

  /** A placeholder for whatever a service would have reported on a day that lacks messages. */
  public static final RunningVersion MISSING = new RunningVersion("missing messages", "");

  /** Returns whether the message has a version for this software, even a placeholder of zeros. */
  public boolean isReported() {
    return !version.isEmpty();
  }

  /**
   * Returns whether a real version was reported. An agent sends only zeros when it cannot read the
   * version.
   */
  public boolean hasVersion() {
    return isReported()
        && PlacedVersion.of(version).isPresent() == PlacedVersion.ofServer(version).isPresent();
  }
}
