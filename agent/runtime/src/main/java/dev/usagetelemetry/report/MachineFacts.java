package dev.usagetelemetry.report;

import dev.usagetelemetry.machine.ContainerClues;
import dev.usagetelemetry.machine.ControlGroups;
import dev.usagetelemetry.machine.Distribution;
import dev.usagetelemetry.machine.Hosting;
import dev.usagetelemetry.machine.JavaVendor;
import dev.usagetelemetry.machine.Limits;
import dev.usagetelemetry.machine.Oshi;
import dev.usagetelemetry.machine.Processors;
import dev.usagetelemetry.machine.Volumes;
import dev.usagetelemetry.model.Fact;
import dev.usagetelemetry.model.Profile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import oshi.util.PlatformEnum;

/**
 * Reads a message's {@code environment} section: the size and kind of the machine or container
 * (contributing/decisions/0018). Starts no program and opens no connection. Lists no file systems,
 * since that would contact network file servers.
 */
final class MachineFacts {

  private final Map<String, Value> fields = new LinkedHashMap<>();

  private MachineFacts() {}

  private interface Source {
    @Nullable Value read() throws IOException;
  }

  /**
   * Reads the standard facts about the machine and the optional ones in {@code asked}, leaving out
   * those that are unknown.
   *
   * @param dataDirectories the directories whose volumes are measured; null for the working
   *     directory
   */
  static MessagePart.Section near(@Nullable List<String> dataDirectories, List<Fact> asked) {
    return near(dataDirectories, asked, System.getenv(), Paths.get("/"));
  }

  /**
   * Reads the facts about the machine with an environment and a file system root that tests can
   * replace. OSHI always reads the real system.
   */
  static MessagePart.Section near(
      @Nullable List<String> dataDirectories,
      List<Fact> asked,
      Map<String, String> environment,
      Path root) {
    var groups = new ControlGroups(root);
    var clues = new ContainerClues(environment, root, Oshi::isContainerized);
    var facts = new MachineFacts();
    facts.add("coreCount", () -> count(Limits.processors(groups)));
    facts.add("isContainer", () -> new Value.Flag(clues.isContainer()));
    facts.add("isKubernetes", () -> new Value.Flag(clues.isKubernetes()));
    facts.add("processorArchitecture", () -> architecture(System.getProperty("os.arch")));
    facts.add("totalDiskSpace", () -> diskSpace(dataDirectories));
    facts.add("totalMemory", () -> count(Limits.memory(groups)));
    facts.add("javaVersion", () -> count(Runtime.version().feature()));
    facts.add("operatingSystem", () -> operatingSystem(Oshi.platform()));
    for (var fact : asked) {
      facts.add(fact.key(), () -> read(fact, environment, root));
    }
    return new MessagePart.Section(facts.fields);
  }

  static Map<String, String> missingIn(MessagePart.Section known, Profile profile) {
    var unknown = new LinkedHashMap<String, String>();
    for (var field : CommonField.of(profile, List.of())) {
      if (field.key().startsWith(CommonField.ENVIRONMENT)) {
        unknown.put(
            field.key(), "this system does not tell, or what it measures does not exist yet");
      }
    }
    known.fields().keySet().forEach(fact -> unknown.remove(CommonField.ENVIRONMENT + fact));
    return unknown;
  }

  private static @Nullable Value read(Fact fact, Map<String, String> environment, Path root) {
    var isLinux = Oshi.platform() == PlatformEnum.LINUX;
    return switch (fact) {
      case MAX_HEAP -> heap(Runtime.getRuntime().maxMemory());
      case JAVA_VENDOR -> token(JavaVendor.of(System.getProperty("java.vendor", "")));
      case LINUX_DISTRIBUTION -> isLinux ? token(new Distribution(root).name()) : null;
      case LINUX_RELEASE -> isLinux ? count(new Distribution(root).release()) : null;
      case PROCESSOR_VENDOR ->
          token(Processors.vendor(environment, System.getProperty("os.arch", "")));
      case SOCKET_COUNT -> count(Processors.sockets());
      case PHYSICAL_CORE_COUNT -> count(Processors.physicalCores());
      case DAYS_SINCE_BOOT -> days(Oshi.secondsSinceBoot());
      case CLOUD -> token(Hosting.cloud());
      case HYPERVISOR -> token(Hosting.hypervisor());
    };
  }

  private static @Nullable Value heap(long limit) {
    return limit == Long.MAX_VALUE ? null : count(limit);
  }

  /**
   * Converts the time since the boot to whole days; null if it is unknown (0). Seconds would reveal
   * the moment of the boot, which links all servers of one machine.
   */
  private static @Nullable Value days(double seconds) {
    return seconds > 0 ? new Value.Count(Duration.ofSeconds((long) seconds).toDays()) : null;
  }

  private static @Nullable Value token(Optional<String> name) {
    return name.map(Value.Token::new).orElse(null);
  }

  private void add(String key, Source fact) {
    try {
      var value = fact.read();
      if (value != null) {
        fields.put(key, value);
      }
    } catch (IOException | RuntimeException | LinkageError | InternalError unknown) {
      // Leave this fact out, and keep the others.
    }
  }

  private static @Nullable Value diskSpace(@Nullable List<String> directories) throws IOException {
    var paths = directories == null ? List.of("") : directories;
    return count(
        Volumes.totalSpace(paths.stream().map(path -> new File(path).getAbsoluteFile()).toList()));
  }

  static Value.Token operatingSystem(PlatformEnum platform) {
    return new Value.Token(
        switch (platform) {
          case LINUX -> "Linux";
          case WINDOWS -> "Windows";
          case MACOS -> "MacOs";
          default -> "Other";
        });
  }

  /**
   * Returns a positive size as a count, and otherwise null for "unknown": no machine has zero
   * processors, memory or disk space.
   */
  private static Value.@Nullable Count count(long size) {
    return size > 0 ? new Value.Count(size) : null;
  }

  /**
   * Translates {@code os.arch} to a name in .NET's {@code
   * System.Runtime.InteropServices.Architecture}, which messages use; null for an unlisted
   * architecture.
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
