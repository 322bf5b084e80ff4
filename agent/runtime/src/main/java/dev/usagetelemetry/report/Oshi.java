package dev.usagetelemetry.report;

import java.util.function.LongSupplier;
import oshi.hardware.common.platform.linux.LinuxGlobalMemory;
import oshi.software.common.os.linux.LinuxCgroupInfo;
import oshi.util.GlobalConfig;
import oshi.util.PlatformEnum;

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

  /** Whether there is a marker file of Docker or Podman, or a group named after a runtime. */
  static boolean isContainerized() {
    return platform() == PlatformEnum.LINUX && new LinuxCgroupInfo().isContainerized();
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
