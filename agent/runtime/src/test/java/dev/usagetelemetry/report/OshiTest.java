package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import oshi.util.GlobalConfig;

/**
 * Shows the files of another machine to OSHI alone, so a fact of that machine can come from nowhere
 * else. OSHI keeps its paths and the system's name in constants, so each case needs its own JVM.
 */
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
      var facts = MachineFacts.near(null, Map.of(), Path.of(arguments[0], "nothing"));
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

  private void machine(String group) throws IOException {
    write("proc/meminfo", "MemTotal:          98304 kB\nMemAvailable:       1024 kB\n");
    write("proc/filesystems", "nodev\tcgroup2\n");
    write("proc/self/cgroup", "0::" + group + "\n");
  }

  private String facts(String osName) throws IOException {
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=8",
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
