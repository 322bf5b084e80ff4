package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.BadInputs;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.FolderText;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code delete} beside a collector under load. */
@Tag("full")
class DeleteIT {
  private static final byte[] JUNK = "{\"version\":\"9.87.65\"}".getBytes(UTF_8);

  @TempDir Path folder;

  @Test
  void it_survives_kills_and_costs_no_acknowledged_message() throws Exception {
    var data = folder.resolve("data");
    var wanted = storePastDays(data);
    var packed = data.resolve("kafka/" + LocalDate.now(ZoneOffset.UTC).minusDays(1) + ".parquet");
    var nobody =
        data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
    Files.setOwner(packed, nobody);
    String[] delete = {"delete", "--data=" + data, "--product=kafka", "--version=9.87.65", "--yes"};
    try (var collector = RunningCollector.start(data, "--min-group=1")) {
      assertThat(collector.post("kafka", JUNK).status()).isEqualTo(204);
      assertThat(collector.get("/figures.json")).contains("9.87.65");
      try (var load = new Load(collector)) {
        load.awaitMore();
        killWhileItWrites("rest.parquet", data, delete);
        killWhileItWrites("rest.duckdb", data, delete);
        load.awaitMore();
        assertThat(RunningCollector.command(delete)).contains("Deleted 1 message.");
        wanted.addAll(load.awaitMore());
      }
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !collector.get("/figures.json").contains("9.87.65"));
      assertThat(collector.log()).doesNotContain("WARN");
    }

    assertThat(FolderText.of(data).contains("9.87.65")).isFalse();
    Nodes.packed(data).forEach(wanted::remove);
    assertThat(wanted).as("missing").isEmpty();
    assertThat(Files.getOwner(packed)).isEqualTo(nobody);
  }

  private static void killWhileItWrites(String name, Path data, String... command)
      throws Exception {
    var process = new ProcessBuilder(RunningCollector.jar(command)).start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofMillis(1))
          .failFast(() -> !process.isAlive())
          .until(() ->
              Stream.of(data.resolve(".scratch").toFile().listFiles())
                  .anyMatch(own -> new File(own, name).exists()));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static Set<UUID> storePastDays(Path data) throws Exception {
    var nodes = new HashSet<UUID>();
    var today = LocalDate.now(ZoneOffset.UTC);
    try (var store = DayFiles.withoutExpiry(DataFolder.in(data), BUILT_IN)) {
      for (var ago = 1; ago <= 4; ago++) {
        var node = UUID.randomUUID();
        nodes.add(node);
        store.store(
            today.minusDays(ago),
            List.of(
                new StoredMessage("kafka", node, BadInputs.GOOD),
                new StoredMessage("kafka", UUID.randomUUID(), new String(JUNK, UTF_8))));
      }
      store.begin(today);
    }
    return nodes;
  }
}
