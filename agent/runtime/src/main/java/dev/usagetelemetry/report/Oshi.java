package dev.usagetelemetry.report;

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
 * Asks OSHI about the machine. It uses only the classes that read files: OSHI's {@code SystemInfo}
 * starts programs such as {@code uname} (decision 0018). Without native code, OSHI knows nothing of
 * other systems than Linux but their name.
 */
final class Oshi {

  /** Stands for a limit that does not exist, or that is unknown. */
  static final long NO_LIMIT = Long.MAX_VALUE;

  /** OSHI needs it for the swap space only, which is not read. */
  private static final long PAGE_SIZE = 4096;

  /** The first processor's entries end before this line; the whole file grows with each one. */
  private static final int LINES_OF_A_PROCESSOR = 40;

  static {
    try {
      // Our copy of OSHI has just read what the host says to its own.
      GlobalConfig.clear();
    } catch (LinkageError unreadableSettings) {
      // Each question below fails too, and has an answer for that.
    }
  }

  private Oshi() {}

  static PlatformEnum platform() {
    return PlatformEnum.getCurrentPlatform();
  }

  /** The memory of the machine, in bytes. */
  static long machineMemory() {
    return limit(() -> new LinuxGlobalMemory(PAGE_SIZE).getTotal());
  }

  /** The memory limit of the process's own control group, in bytes. */
  static long groupMemory() {
    return limit(() -> new LinuxCgroupInfo().getMemoryLimit());
  }

  /** The quota of the process's own control group, rounded up to whole processors. */
  static long groupProcessors() {
    return limit(() -> (long) Math.ceil(new LinuxCgroupInfo().getEffectiveCpus()));
  }

  /** The processors that a cpuset or {@code taskset} leaves to the process. */
  static long allowedProcessors() {
    return limit(
        () -> {
          var status = FileUtil.getKeyValueMapFromFile(ProcPath.PROC + "/self/status", ":");
          // The first list may have processors that are offline, or not plugged in yet.
          return Math.min(
              size(status.getOrDefault("Cpus_allowed_list", "")),
              size(FileUtil.getStringFromFile(SysPath.CPU + "online")));
        });
  }

  /** Of a list such as {@code 0-3,8}. */
  private static long size(String list) {
    return ParseUtil.parseHyphenatedIntList(list.strip().replace(',', ' ')).size();
  }

  /** Whether there is a marker file of Docker or Podman, or a group named after a runtime. */
  static boolean isContainerized() {
    return platform() == PlatformEnum.LINUX && new LinuxCgroupInfo().isContainerized();
  }

  /** Since the machine has booted; 0 if it is unknown. */
  static double secondsSinceBoot() {
    return platform() == PlatformEnum.LINUX ? UpTime.getSystemUptimeSeconds() : 0;
  }

  /**
   * The maker, model, firmware version and asset tag of the machine, in one text; blank if they are
   * unknown. It is only for comparing: a company may put its own name into the tag.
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

  /** The entries of the first processor in {@code /proc/cpuinfo}. */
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
   * A core of the machine.
   *
   * @param threads the logical processors that share it. Ids of cores repeat within a socket
   */
  record Core(String socket, String threads) {}

  /** The core of each logical processor that is online. */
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

  /** The lines of one of the system's files; none if it cannot be read. */
  static List<String> lines(Path file) {
    return FileUtil.readFile(file.toString(), false);
  }

  private static long limit(LongSupplier question) {
    try {
      var answer = platform() == PlatformEnum.LINUX ? question.getAsLong() : 0;
      return answer > 0 ? answer : NO_LIMIT;
    } catch (RuntimeException | LinkageError unknown) {
      // OSHI fails without /proc or /sys, as in a chroot. The JVM still knows its own limits.
      return NO_LIMIT;
    }
  }
}
