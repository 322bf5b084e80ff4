package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.store.Archive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe for a backup, beside a collector under load whose clock passes midnight. */
@Tag("full")
class BackupIT {
  @TempDir Path folder;
  private final Map<Path, Set<UUID>> backups = new LinkedHashMap<>();

  @Test
  void each_copy_has_all_that_was_acknowledged_before_it_began() throws Exception {
    var data = Files.createDirectory(folder.resolve("the messages"));
    Files.writeString(data.resolve("deleted-fields.txt"), "kafka environment.coreCount");
    var yesterday = data.resolve(LocalDate.now(ZoneOffset.UTC).minusDays(1) + ".duckdb");
    var clock = Files.writeString(folder.resolve("clock"), "-1d");
    var variables =
        List.of(
            "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
            "FAKETIME_TIMESTAMP_FILE=" + clock,
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0");
    try (var collector = RunningCollector.start(variables, data, "--schema=" + JobMq.SCHEMA);
        var load = new Load(collector)) {
      backUp(data, load);
      assertThat(yesterday).as("needs faketime").exists();
      Files.move(
          Files.writeString(folder.resolve("next"), "+0d"), clock, StandardCopyOption.ATOMIC_MOVE);
      // The collector's own timer for packing does not follow a clock that jumps.
      var archive = new Archive(DataFolder.in(data), BUILT_IN);
      var packing =
          CompletableFuture.runAsync(() ->
              await()
                  .pollInterval(Duration.ofMillis(500))
                  .atMost(Duration.ofMinutes(2))
                  .until(() -> {
                    archive.tidy(LocalDate.now(ZoneOffset.UTC), Period.ofYears(1));
                    return Files.notExists(yesterday);
                  }));
      while (!packing.isDone()) {
        backUp(data, load);
      }
      packing.join();
      backUp(data, load);
    }

    for (var backup : backups.entrySet()) {
      var missing = new HashSet<>(backup.getValue());
      var stored = Nodes.packed(backup.getKey());
      stored.forEach(missing::remove);
      assertThat(missing).as("missing in %s", backup.getKey()).isEmpty();
      assertThat(Set.copyOf(stored)).hasSameSizeAs(stored);
      assertThat(backup.getKey().resolve("job-mq/schemas/000001.json")).exists();
      assertThat(backup.getKey().resolve("deleted-fields.txt")).exists();
    }
    System.out.println(
        "Acknowledged before each backup, and all there: "
            + backups.values().stream().map(Set::size).toList());
  }

  private void backUp(Path data, Load load) throws Exception {
    var backup = folder.resolve("backups/" + backups.size());
    backups.put(backup, load.awaitMore());
    var script =
        new ProcessBuilder("sh", "../docs/recipes/backup.sh", data.toString(), backup.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(script.getInputStream()).isEmpty();
    assertThat(script.waitFor()).isZero();
  }
}
