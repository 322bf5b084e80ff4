package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.SystemCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** OSHI in the built jar: when it loads, and what it must not do in a server. */
@Tag("full")
class MachineFactsIT {

  private static final String OF_OSHI = "oshi.software.common.os.linux.LinuxCgroupInfo";

  @TempDir Path directory;

  @Test
  void a_report_loads_oshi_and_starts_no_program() throws Exception {
    SystemCalls.assertStraceIsAvailable();
    var trace = directory.resolve("strace.txt");
    var store = new EventStore(directory);
    try (var receiver = new Receiver()) {
      var command = loggingClasses(store.command(receiver));
      command.under("strace", "-f", "--seccomp-bpf", "-qq", "-e", "trace=execve,execveat,openat");
      command.under("-o", trace.toString());
      try (var process = store.start(command)) {
        assertThat(receiver.awaitAny().at("/environment/totalMemory").asLong()).isPositive();
        assertThat(process.console()).doesNotContain("SLF4J", "oshi");
      }
    }
    assertThat(classes())
        .contains(OF_OSHI, "oshi.hardware.common.platform.linux.LinuxGlobalMemory");
    var calls = Files.readAllLines(trace);
    assertThat(calls)
        .filteredOn(call -> call.contains(" execve"))
        .isNotEmpty()
        .allMatch(call -> call.contains("/bin/java\"") || call.contains("resumed>"));
    assertThat(calls).noneMatch(call -> call.matches(".*(jna|libudev).*"));
  }

  @Test
  void a_start_does_not_load_oshi() throws Exception {
    var store = new EventStore(directory);
    var settings = "console=always,profiles=" + EventStore.profile() + ",endpoint=";
    try (var receiver = new Receiver();
        var process = store.start(loggingClasses(store.command(settings + receiver.url())))) {
      process.awaitOnConsole("collects usage data");
    }
    assertThat(classes()).contains("dev.usagetelemetry.").doesNotContain(" oshi.", " org.slf4j.");
  }

  @Test
  void the_settings_of_the_host_for_oshi_and_slf4j_change_nothing() throws Exception {
    var other = Files.createDirectories(directory.resolve("other"));
    Files.writeString(other.resolve("meminfo"), "MemTotal: 1024 kB\nMemAvailable: 512 kB\n");
    var file = Files.writeString(other.resolve("oshi.properties"), "oshi.util.sys.path=/missing");
    var store = new EventStore(directory);
    JsonNode plain;
    try (var receiver = new Receiver();
        var process = store.startReportingTo(receiver)) {
      plain = receiver.awaitAny().at("/environment");
      process.terminate();
    }
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command(receiver)
                    .variable("OSHI_UTIL_PROC_PATH", other.toString())
                    .option("-Doshi.util.proc.path=" + other, "-Doshi.properties.file=" + file)
                    .option("-Dslf4j.provider=com.example.Missing")
                    .option("-Dslf4j.internal.verbosity=DEBUG")
                    .option("-Dslf4j.detectLoggerNameMismatch=true"))) {
      assertThat(receiver.awaitAny().at("/environment")).isEqualTo(plain);
      assertThat(process.console()).doesNotContain("SLF4J");
    }
  }

  /** Without {@code jdk.management}, only OSHI knows the machine's memory. */
  @Test
  void oshi_needs_no_module_but_the_base() throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command(receiver)
                    .option("--limit-modules", "java.base,java.instrument,java.logging"))) {
      var environment = receiver.awaitAny().at("/environment");
      assertThat(environment.size()).as(environment + process.console()).isEqualTo(8);
    }
  }

  private JavaCommand loggingClasses(JavaCommand command) {
    return command.option("-Xlog:class+load:file=" + directory.resolve("classes.txt"));
  }

  private String classes() throws IOException {
    return Files.readString(directory.resolve("classes.txt"));
  }
}
