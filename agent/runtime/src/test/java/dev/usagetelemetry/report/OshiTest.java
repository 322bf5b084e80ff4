package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.machine.Oshi;
import dev.usagetelemetry.model.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import oshi.util.GlobalConfig;

/**
 * Shows the files of another machine to OSHI alone, so a fact of that machine can come from nowhere
 * else. OSHI keeps its paths and the system's name in constants, so each case needs its own JVM.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "OSHI's code for Linux")
@Tag("full")
class OshiTest {

  private static final long MIB = 1 << 20;

  @TempDir Path root;

  /** Prints the facts. Takes the folder that OSHI sees as the root, and the system's name. */
  static final class Probe {
    public static void main(String[] arguments) throws ClassNotFoundException {
      System.setProperty("os.name", arguments[1]);
      // It drops all earlier settings, so it has to come first.
      Class.forName(Oshi.class.getName());
      GlobalConfig.set(GlobalConfig.OSHI_UTIL_PROC_PATH, arguments[0] + "/proc");
      GlobalConfig.set(GlobalConfig.OSHI_UTIL_SYS_PATH, arguments[0] + "/sys");
      var facts =
          MachineFacts.near(
              null,
              List.of(Fact.values()),
              Map.of("PROCESSOR_IDENTIFIER", "Intel64 Family 6 Model 85 Stepping 7, GenuineIntel"),
              Path.of(arguments[0], "nothing"));
      System.out.print(MessageJson.compact(new Message(Map.of("environment", facts))));
    }
  }

  @Test
  void the_limits_of_the_own_group_and_the_container_come_from_oshi() throws Exception {
    machine("/docker/web");
    write("sys/fs/cgroup/docker/web/memory.max", 48 * MIB + "\n");
    write("sys/fs/cgroup/docker/web/cpu.max", "250000 100000\n");

    assertThat(facts("Linux"))
        .contains("\"coreCount\":3,", "\"isContainer\":true,", "\"totalMemory\":" + 48 * MIB + ",");
  }

  @Test
  void without_a_limit_the_memory_of_the_machine_comes_from_oshi() throws Exception {
    machine("/kafka.service");
    write("sys/fs/cgroup/kafka.service/memory.max", "max\n");

    assertThat(facts("Linux")).contains("\"coreCount\":8,", "\"totalMemory\":" + 96 * MIB + ",");
  }

  /** The JVM is told that it has 8. */
  @ParameterizedTest
  @CsvSource({"'0-1,4,6-7', 0-15, 5", "3, 0-15, 1", "0-127, 0-3, 4", "0-15, 0-15, 8"})
  void only_processors_that_are_allowed_and_online_count(String allowed, String online, int count)
      throws Exception {
    write("proc/self/status", "Name:\tjava\nCpus_allowed_list:\t" + allowed + "\n");
    write("sys/devices/system/cpu/online", online + "\n");

    assertThat(facts("Linux")).contains("\"coreCount\":" + count + ",");
  }

  /** The JVM of the probe counts fewer than 4096, as an old one does because of the weight. */
  @ParameterizedTest
  @CsvSource({
    "'1:cpu,cpuacct:/pod', cpu/pod/cpu.shares, 102, -XX:+UseSerialGC, 4096",
    "1:cpu:/on/the/host, cpu/cpu.shares, 2048, -XX:ActiveProcessorCount=-1, 4096",
    "0::/pod, pod/cpu.weight, 4, -XX:+UseSerialGC, 4096",
    "0::/pod, pod/cpu.weight, 4, -XX:ActiveProcessorCount=3, 3"
  })
  void a_weight_is_no_limit_but_a_stated_count_is(
      String group, String file, int weight, String option, int count) throws Exception {
    manyProcessors();
    write("nothing/proc/self/cgroup", group + "\n");
    write("nothing/sys/fs/cgroup/" + file, weight + "\n");

    assertThat(facts("Linux", option)).contains("\"coreCount\":" + count + ",");
  }

  @Test
  void with_the_default_weight_the_jvm_may_know_a_limit_that_nobody_else_sees() throws Exception {
    manyProcessors();
    write("nothing/proc/self/cgroup", "0::/pod\n");
    write("nothing/sys/fs/cgroup/pod/cpu.weight", "100\n");

    assertThat(facts("Linux", "-XX:+UseSerialGC"))
        .contains("\"coreCount\":" + Runtime.getRuntime().availableProcessors() + ",");
  }

  @Test
  void without_proc_the_jvm_still_tells_processors_and_memory() throws Exception {
    assertThat(facts("Linux")).contains("\"coreCount\":8,", "\"totalMemory\":", "\"Linux\"");
  }

  /** Only OSHI knows that Darwin is macOS. */
  @ParameterizedTest
  @CsvSource({"Darwin, MacOs", "Windows Server 2022, Windows"})
  void the_operating_system_comes_from_oshi(String osName, String token) throws Exception {
    assertThat(facts(osName))
        .contains("\"operatingSystem\":\"" + token, "\"isContainer\":false", "\"totalMemory\":");
  }

  @Test
  void threads_of_a_core_count_once_and_a_processor_that_is_offline_not_at_all() throws Exception {
    write("proc/uptime", "259300.52 1000.00\n");
    write("proc/cpuinfo", "processor\t: 0\nvendor_id\t: AuthenticAMD\nflags\t\t: fpu sse\n");
    for (var cpu = 0; cpu < 8; cpu++) {
      var topology = "sys/devices/system/cpu/cpu" + cpu + "/topology/";
      write(topology + "physical_package_id", cpu % 2 + "\n");
      write(topology + "thread_siblings_list", cpu % 4 + "," + (cpu % 4 + 4) + "\n");
    }
    write("sys/devices/system/cpu/cpu8/online", "0\n");

    assertThat(facts("Linux"))
        .contains("\"processorVendor\":\"Amd\",\"socketCount\":2,\"physicalCoreCount\":4,")
        .contains("\"daysSinceBoot\":3,", "\"hypervisor\":\"None\"")
        .doesNotContain("cloud");
  }

  @ParameterizedTest
  @CsvSource({
    "Amazon EC2, m7g.large, i-0123456789abcdef0, CPU implementer : 0x41, Aws, Nitro",
    "Amazon EC2, c7g.metal, i-0123456789abcdef0, CPU implementer : 0x41, Aws, ",
    "Microsoft Corporation, Virtual Machine, 7783-7084-3265-9085-8269-3286-77, flags : hypervisor, Azure, HyperV",
    "Microsoft Corporation, Virtual Machine, 1234-5678, flags : hypervisor, None, HyperV",
    "Google, Google Compute Engine, '', flags : fpu hypervisor sse, Google, Kvm",
    "OpenStack Foundation, OpenStack Nova, '', flags : hypervisor, OpenStack, Kvm",
    "OpenStack Foundation, OpenStack Nova, '', CPU implementer : 0x41, OpenStack, Kvm",
    "VMware Inc., VMware Virtual Platform, OpenStack Nova, flags : hypervisor, OpenStack, Vmware",
    "KubeVirt, None, '', flags : hypervisor, None, Kvm",
    "DigitalOcean, Droplet, '', flags : hypervisor, DigitalOcean, Kvm",
    "Hetzner, vServer, '', CPU implementer : 0x41, Hetzner, Kvm",
    "Hetzner, B450, '', flags : fpu, Hetzner, None",
    "Scaleway, SCW-DEV1-S, '', flags : hypervisor, Scaleway, Kvm",
    "Nutanix, AHV, '', flags : hypervisor, None, Kvm",
    "Example Bank, Rack 7, Ledger, flags : hypervisor, None, Other",
  })
  void the_cloud_and_the_hypervisor_come_from_the_firmware(
      String vendor, String model, String tag, String processor, String cloud, String hypervisor)
      throws Exception {
    write("proc/cpuinfo", processor + "\n");
    write("sys/devices/virtual/dmi/id/sys_vendor", vendor + "\n");
    write("sys/devices/virtual/dmi/id/product_name", model + "\n");
    write("sys/devices/virtual/dmi/id/chassis_asset_tag", tag + "\n");

    assertThat(facts("Linux"))
        .endsWith(
            "\"cloud\":\"%s\"%s}}"
                .formatted(
                    cloud, hypervisor == null ? "" : ",\"hypervisor\":\"" + hypervisor + '"'));
  }

  @Test
  void windows_tells_the_maker_of_its_processor_and_nothing_of_linux() throws Exception {
    write("nothing/etc/os-release", "ID=debian\n");

    assertThat(facts("Windows 11"))
        .endsWith("\"processorVendor\":\"Intel\"}}")
        .doesNotContain("linux");
  }

  private void machine(String group) throws IOException {
    write("proc/meminfo", "MemTotal:          98304 kB\nMemAvailable:       1024 kB\n");
    write("proc/filesystems", "nodev\tcgroup2\n");
    write("proc/self/cgroup", "0::" + group + "\n");
  }

  private void manyProcessors() throws IOException {
    write("proc/self/status", "Cpus_allowed_list:\t0-4095\n");
    write("sys/devices/system/cpu/online", "0-4095\n");
  }

  private String facts(String osName) throws IOException {
    return facts(osName, "-XX:ActiveProcessorCount=8");
  }

  private String facts(String osName, String option) throws IOException {
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                option,
                "-cp",
                System.getProperty("java.class.path"),
                Probe.class.getName(),
                root.toString(),
                osName)
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  private void write(String path, String text) throws IOException {
    var file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
