package dev.usagetelemetry.machine;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads what the OSHI library misses about this process's Linux control groups ({@code
 * /proc/self/cgroup}): whether their names indicate a container, and the limits of parent groups,
 * such as a systemd slice.
 */
public final class ControlGroups {

  /**
   * Matches the control group of a container: an id of 64 hexadecimal digits, or the group names of
   * runtimes that OSHI does not know.
   */
  private static final Pattern CONTAINER_GROUP =
      Pattern.compile("[0-9a-f]{64}|/kubepods|/lxc\\.|systemd-nspawn@");

  /**
   * Matches a control group such as {@code docker-registry-ui.service}, which has a container
   * runtime's name but no container id. OSHI mistakes it for a container.
   */
  private static final Pattern CONTAINER_LOOKALIKE =
      Pattern.compile("(?:docker|/crio|/libpod|/podman)-(?![0-9a-f]{64})");

  private static final Pattern SERVICE_GROUP = Pattern.compile("(?m)\\.service$");

  private final Path root;

  public ControlGroups(Path root) {
    this.root = root;
  }

  boolean areOfAContainer() throws IOException {
    return CONTAINER_GROUP.matcher(list()).find();
  }

  /**
   * Returns whether a control group of this process has the name of a container runtime, but no
   * container id.
   */
  boolean areOnlyNamedLikeAContainer() {
    try {
      return CONTAINER_LOOKALIKE.matcher(list()).find();
    } catch (IOException unreadable) {
      return false; // The OSHI library cannot read the groups either, so no name can have misled
      // it.
    }
  }

  boolean areOfAService() throws IOException {
    return SERVICE_GROUP.matcher(list()).find();
  }

  /**
   * Returns the smallest memory limit, in bytes, of the parent control groups and, where OSHI
   * overlooks it, the process's own; {@link Oshi#NO_LIMIT} if none has one.
   */
  long memoryAbove() throws IOException {
    var smallest = Oshi.NO_LIMIT;
    for (var group : folders("memory", false)) {
      smallest = Math.min(smallest, positive(text(group, "memory.max")));
      smallest = Math.min(smallest, positive(text(group, "memory.limit_in_bytes")));
    }
    return smallest;
  }

  /**
   * Returns the smallest CPU quota, rounded up to whole processors, of the parent control groups
   * and, where OSHI overlooks it, the process's own; {@link Oshi#NO_LIMIT} if none has one.
   */
  long processorsAbove() throws IOException {
    var smallest = Oshi.NO_LIMIT;
    for (var group : folders("cpu", false)) {
      var both = text(group, "cpu.max").split(" ", 2);
      smallest =
          Math.min(
              smallest,
              both.length == 2
                  ? processors(both[0], both[1])
                  : processors(text(group, "cpu.cfs_quota_us"), text(group, "cpu.cfs_period_us")));
    }
    return smallest;
  }

  /**
   * Returns whether the process's control group, or a parent group, has a CPU weight (shares) other
   * than the default.
   */
  boolean haveAWeight() {
    try {
      return folders("cpu", true).stream()
          .anyMatch(group ->
              !List.of("", "1024").contains(text(group, "cpu.shares"))
                  || !List.of("", "100").contains(text(group, "cpu.weight")));
    } catch (IOException | RuntimeException unknown) {
      return false;
    }
  }

  private static long processors(String quota, String period) {
    return positive(quota) == Oshi.NO_LIMIT || positive(period) == Oshi.NO_LIMIT
        ? Oshi.NO_LIMIT
        : (long) Math.ceil((double) positive(quota) / positive(period));
  }

  /**
   * Returns the folders of this process's parent control groups, for cgroup v1 and v2. Its own
   * group is included if {@code withOwn} is set or OSHI would overlook it.
   */
  private List<Path> folders(String controller, boolean withOwn) throws IOException {
    var folders = new ArrayList<Path>();
    var lines = list().lines().toList();
    for (var line : lines) {
      // Each line is HIERARCHY:CONTROLLERS:PATH, with empty controllers in cgroup v2.
      var parts = line.split(":", 3);
      if (parts.length < 3) {
        continue;
      }
      if (parts[1].isEmpty()) {
        // Include the process's own group if /proc/self/cgroup has several lines, since OSHI then
        // overlooks a cgroup v2 group.
        addFolders("", parts[2], withOwn || lines.size() > 1, folders);
      } else if (List.of(parts[1].split(",", -1)).contains(controller)) {
        // Include the process's own group if the hierarchy has several controllers ("cpu,cpuacct"),
        // since OSHI looks for it only under that joint name.
        addFolders(controller, parts[2], withOwn || !parts[1].equals(controller), folders);
      }
    }
    return folders;
  }

  /**
   * Adds the folders of a control group's parents up to the top of the hierarchy, and its own if
   * {@code withOwn} is set. Inside a container, the path may not exist, and the limit is at the
   * top.
   */
  private void addFolders(String hierarchy, String path, boolean withOwn, List<Path> to) {
    var top = root.resolve("sys/fs/cgroup").resolve(hierarchy).normalize();
    var own = top.resolve(path.substring(1)).normalize();
    if (!own.startsWith(top)) {
      to.add(top); // In a container, the group's path may lie outside the mounted hierarchy.
      return;
    }
    var group = withOwn ? own : own.getParent();
    while (group != null && group.startsWith(top)) {
      to.add(group);
      group = group.getParent();
    }
  }

  private String list() throws IOException {
    var file = root.resolve("proc/self/cgroup");
    return Files.exists(file) ? SystemFile.text(file.toFile()) : "";
  }

  private static String text(Path group, String file) {
    try {
      return SystemFile.text(group.resolve(file).toFile()).strip();
    } catch (IOException none) {
      return "";
    }
  }

  /**
   * Parses a positive limit. Any other text gives {@link Oshi#NO_LIMIT}, such as {@code max} in
   * cgroup v2 or -1 in v1.
   */
  private static long positive(String text) {
    try {
      var number = Long.parseLong(text);
      return number > 0 ? number : Oshi.NO_LIMIT;
    } catch (NumberFormatException none) {
      return Oshi.NO_LIMIT;
    }
  }
}
