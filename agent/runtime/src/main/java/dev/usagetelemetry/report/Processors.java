package dev.usagetelemetry.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import oshi.util.PlatformEnum;

/**
 * Tells the maker and the layout of the machine's processors. OSHI's class for them starts {@code
 * lscpu}, so {@link Oshi} only reads the files (decision 0018).
 */
final class Processors {

  /** By the vendor's text on x86 and s390, and by the implementer's number on Arm. */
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

  static final List<String> TOKENS = VENDORS.tokensAnd(TokenTable.OTHER);

  private Processors() {}

  /**
   * The maker.
   *
   * @param environment Windows has a variable for it
   * @param architecture the system property {@code os.arch}
   */
  static Optional<String> vendor(Map<String, String> environment, String architecture) {
    if (Oshi.platform() == PlatformEnum.WINDOWS) {
      return VENDORS.findOrOther(environment.getOrDefault("PROCESSOR_IDENTIFIER", ""));
    } else if (Oshi.platform() == PlatformEnum.MACOS) {
      // A JVM for x86 may run on either maker's processor.
      return architecture.equals("aarch64") ? Optional.of("Apple") : Optional.empty();
    }
    var processor = Oshi.processor();
    return VENDORS.findOrOther(
        processor.getOrDefault("vendor_id", processor.getOrDefault("CPU implementer", "")));
  }

  /** How many sockets have a processor; 0 if it is unknown. */
  static long sockets() {
    return Oshi.cores().stream().map(Oshi.Core::socket).distinct().count();
  }

  /** Counts the threads of a core once; 0 if it is unknown. */
  static long physicalCores() {
    return Oshi.cores().stream().distinct().count();
  }
}
