package dev.usagetelemetry.report;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What OSHI does not tell about the control groups of this process: the limits of the groups above
 * its own, as systemd sets them for a whole slice of services, and what their names mean. Linux
 * lists the groups in {@code /proc/self/cgroup}.
 */
final class ControlGroups {

  /** A container's id of 64 digits, and the groups of runtimes that OSHI does not know. */
  private static final Pattern OF_A_CONTAINER =
      Pattern.compile("[0-9a-f]{64}|/kubepods|/lxc\\.|systemd-nspawn@");

  /** OSHI takes {@code docker-registry-ui.service} for a container, since it begins like one. */
  private static final Pattern LIKE_A_CONTAINER =
      Pattern.compile("(?:docker|/crio|/libpod|/podman)-(?![0-9a-f]{64})");

  private static final Pattern OF_A_SERVICE = Pattern.compile("(?m)\\.service$");

  private final Path root;

  /**
   * @param root of the file system; another folder in tests
   */
  ControlGroups(Path root) {
    this.root = root;
  }

  /** Whether a container runtime has made one of them. */
  boolean areOfAContainer() throws IOException {
    return OF_A_CONTAINER.matcher(list()).find();
  }

  /** Whether one of them has the name of a container runtime, but no container's id. */
  boolean areOnlyNamedLikeAContainer() {
    try {
      return LIKE_A_CONTAINER.matcher(list()).find();
    } catch (IOException unreadable) {
      return false; // Then OSHI has not seen their names either.
    }
  }

  /** Whether systemd has started the process as a service. */
  boolean areOfAService() throws IOException {
    return OF_A_SERVICE.matcher(list()).find();
  }

  /** The smallest memory limit in bytes, or {@link Oshi#NO_LIMIT}. */
  long memoryAbove() throws IOException {
    var smallest = Oshi.NO_LIMIT;
    for (var group : folders("memory", false)) {
      smallest = Math.min(smallest, positive(text(group, "memory.max")));
      smallest = Math.min(smallest, positive(text(group, "memory.limit_in_bytes")));
    }
    return smallest;
  }

  /** The smallest quota, rounded up to whole processors, or {@link Oshi#NO_LIMIT}. */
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

  /** Whether the process's group, or one above it, has another weight than the default. */
  boolean haveAWeight() {
    try {
      return folders("cpu", true).stream()
          .anyMatch(
              group ->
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
   * The folders of the groups above the process's own, in either version of control groups.
   *
   * @param withOwn whether to add its own even if OSHI reads it
   */
  private List<Path> folders(String controller, boolean withOwn) throws IOException {
    var folders = new ArrayList<Path>();
    var lines = list().lines().toList();
    for (var line : lines) {
      // HIERARCHY:CONTROLLERS:PATH, without controllers in version 2.
      var parts = line.split(":", 3);
      if (parts.length < 3) {
        continue;
      }
      if (parts[1].isEmpty()) {
        // Beside any other line, OSHI overlooks a group of version 2.
        addFolders("", parts[2], withOwn || lines.size() > 1, folders);
      } else if (List.of(parts[1].split(",", -1)).contains(controller)) {
        // OSHI finds a hierarchy with several controllers only under all their names.
        addFolders(controller, parts[2], withOwn || !parts[1].equals(controller), folders);
      }
    }
    return folders;
  }

  /** Within a container, the path that the kernel names may not exist: the limit is at the top. */
  private void addFolders(String hierarchy, String path, boolean withOwn, List<Path> to) {
    var top = root.resolve("sys/fs/cgroup").resolve(hierarchy).normalize();
    var own = top.resolve(path.substring(1)).normalize();
    if (!own.startsWith(top)) {
      to.add(top); // A container may see a path that leads out of what it can see.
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

  /** A group without a limit says {@code max} in version 2, and may say -1 in version 1. */
  private static long positive(String text) {
    try {
      var number = Long.parseLong(text);
      return number > 0 ? number : Oshi.NO_LIMIT;
    } catch (NumberFormatException none) {
      return Oshi.NO_LIMIT;
    }
  }
}
