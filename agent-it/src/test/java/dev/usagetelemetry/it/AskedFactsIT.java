package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.SystemCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a profile can ask about the JVM, the machine and the installation, in the built jar. */
@Tag("full")
class AskedFactsIT {

  private static final String VARIABLES =
      """
      "let": { "pin": "number(variable('STORE_PIN'), 0, 9999)" },
      "message": { "installed": {
        "packaging": { "token": "variable('STORE_PACKAGING')", "of": { "image": "Image" } },
        "chart": { "version": "variable('STORE_CHART')" },
        "preview": { "flag": "flag(property('store.preview'))" },
        "pin": { "number": "pin + 1" },
        "part": { "version": "variable('STORE_URL').split(',')[1]" },
        "host": { "version": "variable('STORE_HOST')" }
      } }
      """;

  @TempDir Path directory;

  @Test
  void the_facts_fit_the_schema_and_need_no_program_and_no_other_connection() throws Exception {
    SystemCalls.assertStraceIsAvailable();
    var profile =
        profile(
            """
            "facts": ["maxHeap", "javaVendor", "linuxDistribution", "linuxRelease", "processorVendor",
              "socketCount", "physicalCoreCount", "daysSinceBoot", "cloud", "hypervisor"],
            // The first read of an MBean starts JMX, which can take seconds on a busy machine.
            "slow": ["heap"],
            "message": { "heap": { "count": "mbean('java.lang:type=Memory', 'HeapMemoryUsage')['max']" } }
            """);
    var trace = directory.resolve("strace.txt");
    var store = new EventStore(directory);
    try (var receiver = new Receiver()) {
      var command = store.command(settings(profile, receiver)).option("-Xmx96m");
      command.under("strace", "-f", "--seccomp-bpf", "-qq", "-e", "trace=execve,connect");
      try (var process = store.start(command.under("-o", trace.toString()))) {
        var message = receiver.awaitAny();
        assertThat(message.at("/environment").propertyNames())
            .as(process.console())
            .contains("javaVendor", "linuxDistribution", "processorVendor", "daysSinceBoot");
        assertThat(message.propertyNames()).as(process.console()).contains("heap");
        assertThat(message.at("/environment/maxHeap").asLong())
            .isBetween(80L << 20, 96L << 20)
            .isEqualTo(message.at("/heap").asLong());
        PrintedSchema.of(profile.toString()).assertValid(receiver.bodies());
      }
    }
    var calls = Files.readAllLines(trace);
    assertThat(calls)
        .filteredOn(call -> call.contains("execve("))
        .allMatch(call -> call.contains("/bin/java\""));
    assertThat(calls)
        .filteredOn(call -> call.contains("AF_INET"))
        .isNotEmpty()
        .allMatch(call -> call.contains("127.0.0.1"));
  }

  @Test
  void a_variable_becomes_a_token_or_a_version_but_no_number_part_or_address() throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command(settings(profile(VARIABLES), receiver))
                    .option("-Dstore.preview=on")
                    .variable("STORE_PACKAGING", "image")
                    .variable("STORE_CHART", "3.1.0-PLANTED")
                    .variable("STORE_PIN", "4711")
                    .variable("STORE_URL", "db,7.1.2")
                    .variable("STORE_HOST", "10.0.0.7"))) {
      assertThat(receiver.awaitAny().at("/installed"))
          .hasToString("{\"packaging\":\"Image\",\"chart\":\"3.1.0\",\"preview\":true}");
      process.awaitOnConsole("installed.host (variable('STORE_HOST') may be an address)");
      assertThat(process.console()).doesNotContain("10.0.0.7");
    }
  }

  @Test
  void check_finds_a_number_or_a_part_of_a_variable() throws Exception {
    var classes = Built.jar("event-store.jar").toString();
    var checked =
        AgentTool.in(directory).run("check", profile(VARIABLES).toString(), "--classpath", classes);

    assertThat(checked.exit()).as(checked.out()).isOne();
    assertThat(checked.out().lines().filter(line -> line.contains("made from text")))
        .as(checked.out())
        .hasSize(2);
  }

  private static String settings(Path profile, Receiver receiver) {
    return "console=always,first-report=PT1S,profiles=" + profile + ",endpoint=" + receiver.url();
  }

  private Path profile(String keys) throws IOException {
    return Files.writeString(
        directory.resolve("store.json"),
        """
        { "id": "store", "product": "Store",
          "capture": { "node": { "on": "exit of com.example.eventstore.Node.onStart()", "means": "started" } },
          %s }
        """
            .formatted(keys));
  }
}
