package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.advisory.Osv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running collector whose files change as the kubelet changes those of a ConfigMap. */
@Tag("full")
class ReloadIT {
  @TempDir Path folder;

  @Test
  void news_reach_the_intake_the_notices_and_the_page_and_a_broken_file_gets_one_line()
      throws Exception {
    update("carts", "CVE-2026-1", "shop 1.0.7");
    for (var name : List.of("shop.json", "osv.json", "versions.txt")) {
      Files.createSymbolicLink(folder.resolve(name), Path.of("..data", name));
    }
    try (var collector =
        RunningCollector.start(
            folder.resolve("data"),
            "--min-group=1",
            "--schema=" + folder.resolve("shop.json"),
            "--advisories=shop=" + folder.resolve("osv.json"),
            "--versions=" + folder.resolve("versions.txt"))) {
      assertThat(collector.get("/notices/shop.json")).contains("CVE-2026-1");

      update("tills", "CVE-2026-2", "");

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(
                      collector.get("/notices/shop.json")
                          + collector.get("/what-we-collect/shop")
                          + collector.get("/metrics"))
                  .contains(
                      "CVE-2026-2", "tills", "telemetry_reload_failed{option=\"versions\"} 1"));
      assertThat(
              collector
                  .post(
                      "shop",
                      "{\"version\":\"1.0.0\",\"tills\":3}".getBytes(UTF_8),
                      "Usage-Telemetry-Notices",
                      "true")
                  .body())
          .contains("CVE-2026-2", "1.0.7");
      assertThat(collector.get("/figures.json")).contains("CVE-2026-2", "tills");
      assertThat(collector.log().lines().filter(line -> line.contains("WARN")))
          .singleElement()
          .asString()
          .contains("last good state", "versions.txt");
    }
  }

  /** Neither the sizes nor the times of the first two files change. */
  private void update(String field, String advisory, String versions) throws IOException {
    var next = Files.createTempDirectory(folder, "..2026_");
    var texts =
        Map.of(
            "shop.json",
            "{\"properties\": {\"version\": {\"type\": \"string\"}, \"%s\": {\"type\": \"integer\"}}}"
                .formatted(field),
            "osv.json",
            Osv.record(advisory, "HIGH", "introduced=0 fixed=2.0.0"),
            "versions.txt",
            versions);
    for (var each : texts.entrySet()) {
      Files.setLastModifiedTime(
          Files.writeString(next.resolve(each.getKey()), each.getValue()), FileTime.fromMillis(0));
    }
    Files.move(
        Files.createSymbolicLink(folder.resolve("..data_tmp"), next.getFileName()),
        folder.resolve("..data"),
        StandardCopyOption.ATOMIC_MOVE);
  }
}
