package dev.usagetelemetry.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import oshi.util.PlatformEnum;

/**
 * Finds the maker of the machine's processors, and counts their sockets and cores. OSHI's class is
 * not used, since it starts {@code lscpu} (contributing/decisions/0018).
 */
public final class Processors {

  /**
   * The processor makers, recognized by the vendor string on x86 and s390, and by the implementer
   * number on Arm.
   */
  private static final TokenTable VENDORS =
      new TokenTable()
          .with("Amd", "AuthenticAMD")
          .with("Ampere", "0xc0")
          .with("Apple", "0x61")
          .with("Arm", "0x41")
          .with("Fujitsu", "0x46")
          .with("HiSilicon", "0x48")
          .with("Hygon", "HygonGenuine")
          .with("Ibm", "IBM")
          .with("Intel", "GenuineIntel")
          .with("Microsoft", "0x6d")
          .with("Nvidia", "0x4e")
          .with("Qualcomm", "0x51", "Qualcomm");

  public static final List<String> TOKENS = VENDORS.tokensAnd(TokenTable.OTHER);

  private Processors() {}

  /**
   * Returns the processor's maker from a fixed list, or {@code Other}; empty if it cannot be read.
   *
   * @param architecture the system property {@code os.arch}
   */
  public static Optional<String> vendor(Map<String, String> environment, String architecture) {
    if (Oshi.platform() == PlatformEnum.WINDOWS) {
      return VENDORS.findOrOther(environment.getOrDefault("PROCESSOR_IDENTIFIER", ""));
    } else if (Oshi.platform() == PlatformEnum.MACOS) {
      // On macOS, the maker is known only for aarch64, since a JVM for x86 may run on Intel or be
      // emulated on Apple's processor.
      return architecture.equals("aarch64") ? Optional.of("Apple") : Optional.empty();
    }
    var processor = Oshi.processor();
    return VENDORS.findOrOther(
        processor.getOrDefault("vendor_id", processor.getOrDefault("CPU implementer", "")));
  }

  /** Returns how many sockets have a processor; 0 if it is unknown. */
  public static long sockets() {
    return Oshi.cores().stream().map(Oshi.Core::socket).distinct().count();
  }

  /** Returns the number of physical cores; 0 if it is unknown. */
  public static long physicalCores() {
    return Oshi.cores().stream().distinct().count();
  }
}
