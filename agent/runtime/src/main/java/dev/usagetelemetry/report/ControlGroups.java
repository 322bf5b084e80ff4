package dev.usagetelemetry.report;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The control groups of this process, which Linux lists in {@code /proc/self/cgroup}. Container
 * runtimes limit memory with them, and so does systemd, also for a whole slice of services.
 *
 * @param root of the file system; another folder in tests
 */
record ControlGroups(Path root) {

  /**
   * The groups of container runtimes. Most have the container's id of 64 digits, so that a host's
   * {@code docker-registry-ui.service} does not count.
   */
  private static final Pattern OF_A_CONTAINER =
      Pattern.compile("[0-9a-f]{64}|/kubepods|/lxc[./]|/lxc\\.payload|systemd-nspawn@");

  private static final Pattern TOTAL = Pattern.compile("MemTotal: *([0-9]+) kB");

  /** Whether a container runtime has made one of them. */
  boolean areOfAContainer() throws IOException {
    return OF_A_CONTAINER.matcher(list()).find();
  }

  /**
   * The smallest memory limit of a group and of all above it, else the machine's memory. Within a
   * container, the path that the kernel names may not exist, but the limit is then at the top.
   *
   * @return in bytes; empty on other systems
   */
  OptionalLong memory() throws IOException {
    var smallest = ofTheMachine();
    for (var line : list().split("\n", -1)) {
      // HIERARCHY:CONTROLLERS:PATH, without controllers in version 2.
      var parts = line.split(":", 3);
      if (parts.length == 3 && parts[1].isEmpty()) {
        smallest = Math.min(smallest, limit("", parts[2], "memory.max"));
      } else if (parts.length == 3 && ("," + parts[1] + ",").contains(",memory,")) {
        smallest = Math.min(smallest, limit("memory", parts[2], "memory.limit_in_bytes"));
      }
    }
    return smallest == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(smallest);
  }

  private long ofTheMachine() throws IOException {
    var table = root.resolve("proc/meminfo");
    var total = TOTAL.matcher(Files.exists(table) ? SystemFile.text(table.toFile()) : "");
    return total.find() ? Long.parseLong(total.group(1)) * 1024 : Long.MAX_VALUE;
  }

  private String list() throws IOException {
    var file = root.resolve("proc/self/cgroup");
    return Files.exists(file) ? SystemFile.text(file.toFile()) : "";
  }

  private long limit(String controller, String path, String file) {
    var top = root.resolve("sys/fs/cgroup").resolve(controller).normalize();
    var own = top.resolve(path.substring(1)).normalize();
    // A container may see a path that leads out of what it can see.
    @Nullable Path group = own.startsWith(top) ? own : top;
    var smallest = Long.MAX_VALUE;
    while (group != null && group.startsWith(top)) {
      smallest = Math.min(smallest, number(group.resolve(file)));
      group = group.getParent();
    }
    return smallest;
  }

  /** The largest number if the group has no limit, which version 2 calls {@code max}. */
  private static long number(Path file) {
    try {
      return Long.parseLong(SystemFile.text(file.toFile()).strip());
    } catch (IOException | NumberFormatException none) {
      return Long.MAX_VALUE;
    }
  }
}
