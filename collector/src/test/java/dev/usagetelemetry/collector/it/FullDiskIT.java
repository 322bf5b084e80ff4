package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A collector on a small file system that something else fills up. */
@Tag("full")
class FullDiskIT {

  @TempDir Path disk;
  private Path data;

  @BeforeEach
  void mount() throws Exception {
    run("mount", "-t", "tmpfs", "-o", "size=20m", "tmpfs", disk.toString());
    data = disk.resolve("data");
  }

  @AfterEach
  void unmount() throws Exception {
    run("umount", "--lazy", disk.toString());
  }

  @Test
  void it_is_not_ready_until_a_write_has_worked_and_keeps_its_page() throws Exception {
    try (var collector = RunningCollector.start(data, "--own-fleet")) {
      assertThat(post(collector)).isEqualTo(204);
      assertThat(collector.get("/")).contains("checkout");
      assertThat(post(collector)).isEqualTo(204);
      var filler = fill();
      await().until(() -> post(collector) == 503);

      await().during(Duration.ofSeconds(6)).until(() -> !isReady(collector));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> collector.get("/").contains("the disk is full"));
      assertThat(collector.get("/")).contains("checkout");
      assertThat(collector.get("/metrics")).contains("telemetry_page_failed 1");

      Files.delete(filler);
      await().atMost(Duration.ofMinutes(1)).until(() -> isReady(collector));
      assertThat(post(collector)).isEqualTo(204);
      assertThat(collector.log()).containsOnlyOnce("Messages cannot be stored: the disk of");
    }
    assertThat(data).isDirectoryNotContaining("glob:**.damaged*");
  }

  @Test
  void a_shorter_period_frees_it_without_waiting_for_an_hour() throws Exception {
    RunningCollector.command(
        "fleet", "--nodes=2000", "--days=20", "--products=kafka", "--to=" + data);
    fill();

    try (var collector = RunningCollector.start(data, "--keep=P2D")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> isReady(collector));
      assertThat(post(collector)).isEqualTo(204);
      assertThat(collector.log()).contains("are removed at once");
    }
    var yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);
    assertThat(data.resolve("kafka/" + yesterday + ".parquet")).exists();
    assertThat(data).isDirectoryNotContaining("glob:**.damaged*");
  }

  private static int post(RunningCollector collector) {
    return collector
        .post("kafka", Nodes.message(UUID.randomUUID()), "Usage-Telemetry-Service", "checkout")
        .status();
  }

  private static boolean isReady(RunningCollector collector) throws IOException {
    return ((HttpURLConnection) collector.uri("/health/ready").toURL().openConnection())
            .getResponseCode()
        == 200;
  }

  private Path fill() throws IOException {
    return Files.write(
        disk.resolve("filler"), new byte[(int) Files.getFileStore(disk).getUsableSpace()]);
  }

  private static void run(String... command) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
        .as(String.join(" ", command))
        .isZero();
  }
}
