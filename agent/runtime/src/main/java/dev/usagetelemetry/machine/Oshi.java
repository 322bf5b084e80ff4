package dev.usagetelemetry.machine;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import oshi.hardware.common.platform.linux.LinuxGlobalMemory;
import oshi.software.common.os.linux.LinuxCgroupInfo;
import oshi.util.FileUtil;
import oshi.util.GlobalConfig;
import oshi.util.ParseUtil;
import oshi.util.PlatformEnum;
import oshi.util.driver.linux.Sysfs;
import oshi.util.driver.linux.proc.UpTime;
import oshi.util.linux.ProcPath;
import oshi.util.linux.SysPath;

/**
 * Reads facts about the machine through the OSHI library. It avoids OSHI's {@code SystemInfo},
 * which starts programs such as {@code uname} (contributing/decisions/0018). Outside Linux, only
 * the system's name is known, since OSHI would need native code.
 */
public final class Oshi {

  /** The value for a limit that does not exist or is unknown. */
  static final long NO_LIMIT = Long.MAX_VALUE;

  /** An assumed page size. OSHI needs it only for the swap space, which the agent does not read. */
  private static final long PAGE_SIZE = 4096;

  /**
   * How many lines of {@code /proc/cpuinfo} to read: enough for the first processor, since the file
   * grows with each one.
   */
  private static final int LINES_OF_A_PROCESSOR = 40;

  static {
    try {
      // Discard the configuration that the agent's copy of OSHI has just loaded, since the host
      // application meant it for its own copy.
      GlobalConfig.clear();
    } catch (LinkageError unreadableSettings) {
      // OSHI is unusable. The queries of this class will fail too, and their facts count as
      // unknown.
    }
  }

  private Oshi() {}

  public static PlatformEnum platform() {
    return PlatformEnum.getCurrentPlatform();
  }

  /** Returns the physical memory of the machine in bytes, or {@link #NO_LIMIT} if it is unknown. */
  static long machineMemory() {
    return limit(() -> new LinuxGlobalMemory(PAGE_SIZE).getTotal());
  }

  /** Returns the memory limit of the process's own control group in bytes, or {@link #NO_LIMIT}. */
  static long groupMemory() {
    return limit(() -> new LinuxCgroupInfo().getMemoryLimit());
  }

  /**
   * Returns the CPU quota of the process's own control group, rounded up to whole processors, or
   * {@link #NO_LIMIT}.
   */
  static long groupProcessors() {
    return limit(() -> (long) Math.ceil(new LinuxCgroupInfo().getEffectiveCpus()));
  }

  /**
   * Returns how many processors a cpuset or {@code taskset} leaves to the process; {@link
   * #NO_LIMIT} if that is unknown.
   */
  static long allowedProcessors() {
    return limit(() -> {
      var status = FileUtil.getKeyValueMapFromFile(ProcPath.PROC + "/self/status", ":");
      // Take the smaller list, since the allowed processors may include some that are offline
      // or not plugged in yet.
      return Math.min(
          size(status.getOrDefault("Cpus_allowed_list", "")),
          size(FileUtil.getStringFromFile(SysPath.CPU + "online")));
    });
  }

  private static long size(String list) {
    return ParseUtil.parseHyphenatedIntList(list.strip().replace(',', ' ')).size();
  }

  /**
   * Returns whether there is a marker file of Docker or Podman, or a control group named after a
   * container runtime.
   */
  public static boolean isContainerized() {
    return platform() == PlatformEnum.LINUX && new LinuxCgroupInfo().isContainerized();
  }

  /** Returns the seconds since the machine booted; 0 if that is unknown. */
  public static double secondsSinceBoot() {
    return platform() == PlatformEnum.LINUX ? UpTime.getSystemUptimeSeconds() : 0;
  }

  /**
   * Returns the machine's maker, model, firmware version and asset tag in one text; blank if they
   * are unknown. Never send this text: a company may put its name into the tag.
   */
  static String firmware() {
    if (platform() != PlatformEnum.LINUX) {
      return "";
    }
    return Stream.of(
            Sysfs.querySystemVendor(),
            Sysfs.queryProductModel(),
            FileUtil.getStringFromFile(SysPath.DMI_ID + "bios_version"),
            FileUtil.getStringFromFile(SysPath.DMI_ID + "chassis_asset_tag"))
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" "));
  }

  /** Returns the first processor's entries in {@code /proc/cpuinfo}; none outside Linux. */
  static Map<String, String> processor() {
    var entries = new HashMap<String, String>();
    if (platform() == PlatformEnum.LINUX) {
      for (var line : FileUtil.readLines(ProcPath.CPUINFO, LINES_OF_A_PROCESSOR, false)) {
        var colon = line.indexOf(':');
        if (colon > 0) {
          entries.putIfAbsent(line.substring(0, colon).strip(), line.substring(colon + 1).strip());
        }
      }
    }
    return entries;
  }

  /**
   * A physical processor core.
   *
   * @param threads the logical processors that share the core. They identify it, since core ids are
   *     not unique within a socket
   */
  record Core(String socket, String threads) {}

  /** Returns the core of each logical processor that is online; none outside Linux. */
  static List<Core> cores() {
    var names = platform() == PlatformEnum.LINUX ? new File(SysPath.CPU).list() : null;
    var cores = new ArrayList<Core>();
    for (var name : names == null ? new String[0] : names) {
      if (name.matches("cpu[0-9]+")) {
        var topology = SysPath.CPU + name + "/topology/";
        var socket = FileUtil.getStringFromFile(topology + "physical_package_id");
        var threads = FileUtil.getStringFromFile(topology + "thread_siblings_list");
        if (socket.matches("[0-9]+") && !threads.isEmpty()) {
          cores.add(new Core(socket, threads));
        }
      }
    }
    return cores;
  }

  /** Returns the lines of one of the system's files; none if it cannot be read. */
  static List<String> lines(Path file) {
    return FileUtil.readFile(file.toString(), false);
  }

  private static long limit(LongSupplier question) {
    try {
      var answer = platform() == PlatformEnum.LINUX ? question.getAsLong() : 0;
      return answer > 0 ? answer : NO_LIMIT;
    } catch (RuntimeException | LinkageError unknown) {
      // Treat the limit as unknown: OSHI fails without /proc or /sys, as in a chroot. The JVM still
      // knows its own limits.
      return NO_LIMIT;
    }
  }
}
