package dev.usagetelemetry.report;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code environment} section: the size and kind of the machine or container that the
 * server runs in. Starts no program and opens no connection. Lists no file systems, since that
 * would contact network file servers.
 */
final class MachineFacts {

  private final Map<String, Value> fields = new LinkedHashMap<>();

  private MachineFacts() {}

  /** A fact that may be unknown. */
  private interface Fact {
    @Nullable Value read() throws IOException;
  }

  /**
   * Reads all facts, in the order in which they are sent.
   *
   * @param dataDirectory where the server keeps its data; if null, the directory in which the
   *     process was started is used
   */
  static MessagePart.Section near(@Nullable String dataDirectory) {
    var root = Path.of("/");
    var clues = new ContainerClues(System.getenv(), root);
    var data = new File(dataDirectory == null ? "" : dataDirectory).getAbsoluteFile();
    var facts = new MachineFacts();
    facts.add("coreCount", () -> count(Runtime.getRuntime().availableProcessors()));
    facts.add("isContainer", () -> new Value.Flag(clues.isContainer()));
    facts.add("isKubernetes", () -> new Value.Flag(clues.isKubernetes()));
    facts.add("processorArchitecture", () -> architecture(System.getProperty("os.arch")));
    facts.add("totalDiskSpace", () -> count(Files.getFileStore(data.toPath()).getTotalSpace()));
    facts.add("totalMemory", () -> count(memory(new ControlGroups(root))));
    facts.add("javaVersion", () -> count(Runtime.version().feature()));
    facts.add("operatingSystem", () -> operatingSystem(System.getProperty("os.name")));
    return new MessagePart.Section(facts.fields);
  }

  /** If a fact fails, only this fact is missing. */
  private void add(String key, Fact fact) {
    try {
      var value = fact.read();
      if (value != null) {
        fields.put(key, value);
      }
    } catch (IOException | RuntimeException | LinkageError unknown) {
      // The other facts stay.
    }
  }

  /**
   * The memory that the process can use: the smallest limit, else the machine's memory. The JVM
   * finds the limit of its own control group, but only newer ones find those above it, and none if
   * it is told not to ({@code -XX:-UseContainerSupport}). A JVM with few modules tells nothing.
   */
  private static long memory(ControlGroups groups) throws IOException {
    var linux = groups.memory().orElse(Long.MAX_VALUE);
    try {
      return Math.min(
          linux,
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
    } catch (LinkageError noManagement) {
      return linux == Long.MAX_VALUE ? 0 : linux;
    }
  }

  /** Messages tell four apart. {@code os.name} is for instance {@code Windows Server 2022}. */
  static Value.Token operatingSystem(String osName) {
    var name =
        osName.equals("Linux")
            ? "Linux"
            : osName.startsWith("Windows")
                ? "Windows"
                : osName.startsWith("Mac OS") ? "MacOs" : "Other";
    return new Value.Token(name);
  }

  /** Zero means "unknown": no machine has zero processors, memory or disk space. */
  private static Value.@Nullable Count count(long size) {
    return size > 0 ? new Value.Count(size) : null;
  }

  /**
   * Translates Java's name of the processor's architecture to .NET's, which the message uses.
   *
   * @return a member of .NET's {@code System.Runtime.InteropServices.Architecture}; null if .NET
   *     does not run on it
   */
  static Value.@Nullable Token architecture(String osArch) {
    var name =
        switch (osArch) {
          case "amd64", "x86_64", "x64" -> "X64";
          case "x86", "i386", "i486", "i586", "i686" -> "X86";
          case "aarch64", "arm64" -> "Arm64";
          case "arm", "arm32", "aarch32" -> "Arm";
          case "s390x" -> "S390x";
          case "ppc64le" -> "Ppc64le";
          case "loongarch64" -> "LoongArch64";
          case "riscv64" -> "RiscV64";
          default -> null;
        };
    return name == null ? null : new Value.Token(name);
  }
}
