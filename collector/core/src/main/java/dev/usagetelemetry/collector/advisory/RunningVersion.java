package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;

/**
 * A part of a server, as its message has it: the product, a component or a library.
 *
 * @param version empty if the message does not tell, and then the server may not even have the part
 */
public record RunningVersion(String id, String version) {

  /** Stands for the parts whose versions were dropped or deleted. Nothing can be known of them. */
  public static final RunningVersion LOST =
      new RunningVersion("parts whose versions were dropped", "");

  /** Stands for the components of a node whose message has lost that section to a policy. */
  public static final RunningVersion WITHHELD = new RunningVersion("withheld components", "");

  /** Stands for whatever a node or a service may have reported on a day that cannot be read. */
  public static final RunningVersion UNREADABLE = new RunningVersion("unreadable messages", "");

  /** Whether the message says that the server has this part. */
  public boolean isReported() {
    return !version.isEmpty();
  }

  /** False also for only zeros, which an agent sends for a version that it cannot read. */
  public boolean hasVersion() {
    return isReported()
        && PlacedVersion.of(version).isPresent() == PlacedVersion.ofServer(version).isPresent();
  }
}
