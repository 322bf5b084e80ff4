package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import oshi.util.PlatformEnum;

class MachineFactsTest {

  @TempDir File directory;

  @Test
  void this_machine_has_all_facts_in_the_order_of_the_reference() {
    var fields = MachineFacts.near(List.of(directory.toString()), List.of()).fields();
    assertThat(fields.keySet())
        .containsExactly(
            "coreCount",
            "isContainer",
            "isKubernetes",
            "processorArchitecture",
            "totalDiskSpace",
            "totalMemory",
            "javaVersion",
            "operatingSystem");
    assertThat(fields)
        .containsEntry("javaVersion", new Value.Count(Runtime.version().feature()))
        .containsEntry("coreCount", new Value.Count(Runtime.getRuntime().availableProcessors()))
        .containsEntry("totalDiskSpace", new Value.Count(directory.getTotalSpace()));
    assertThat(fields.get("isContainer")).isInstanceOf(Value.Flag.class);
    assertThat(fields.get("isKubernetes")).isInstanceOf(Value.Flag.class);
    assertThat(fields.get("processorArchitecture")).isInstanceOf(Value.Token.class);
    assertThat(fields.get("totalMemory"))
        .isInstanceOfSatisfying(
            Value.Count.class, bytes -> assertThat(bytes.value()).isGreaterThan(64 << 20));
  }

  @Test
  void uses_the_working_directory_if_there_is_no_data_directory() {
    assertThat(MachineFacts.near(null, List.of()).fields())
        .containsEntry(
            "totalDiskSpace", new Value.Count(new File("").getAbsoluteFile().getTotalSpace()));
  }

  @Test
  void omits_the_disk_space_of_a_missing_data_directory() {
    var missing = new File(directory, "missing");
    assertThat(factsNear(missing)).doesNotContainKey("totalDiskSpace").containsKey("totalMemory");
    assertThat(factsNear(directory, missing)).doesNotContainKey("totalDiskSpace");
    assertThat(factsNear()).doesNotContainKey("totalDiskSpace");
  }

  @Test
  void counts_a_volume_once_if_it_holds_several_data_directories() throws IOException {
    var second = Files.createDirectory(directory.toPath().resolve("second")).toFile();
    assertThat(factsNear(directory, second, directory))
        .containsEntry("totalDiskSpace", new Value.Count(directory.getTotalSpace()));
  }

  private static Map<String, Value> factsNear(File... directories) {
    return MachineFacts.near(Stream.of(directories).map(File::toString).toList(), List.of())
        .fields();
  }

  @ParameterizedTest
  @CsvSource({
    "LINUX, Linux",
    "WINDOWS, Windows",
    "MACOS, MacOs",
    "FREEBSD, Other",
    "AIX, Other",
    "UNKNOWN, Other"
  })
  void names_one_of_four_operating_systems(PlatformEnum platform, String token) {
    assertThat(MachineFacts.operatingSystem(platform)).isEqualTo(new Value.Token(token));
  }

  @ParameterizedTest
  @CsvSource({
    "amd64, X64",
    "x86_64, X64",
    "x64, X64",
    "x86, X86",
    "i386, X86",
    "i686, X86",
    "aarch64, Arm64",
    "arm64, Arm64",
    "arm, Arm",
    "s390x, S390x",
    "ppc64le, Ppc64le",
    "loongarch64, LoongArch64",
    "riscv64, RiscV64",
  })
  void names_a_processor_as_dotnet_does(String osArch, String name) {
    assertThat(MachineFacts.architecture(osArch)).isEqualTo(new Value.Token(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ppc64", "sparcv9", "AMD64", "my-arch"})
  void omits_a_processor_for_which_dotnet_has_no_name(String osArch) {
    assertThat(MachineFacts.architecture(osArch)).isNull();
  }
}
