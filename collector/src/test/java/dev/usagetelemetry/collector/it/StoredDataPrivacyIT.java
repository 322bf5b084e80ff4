package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the store contains no address, header, time or unknown field. */
@Tag("full")
class StoredDataPrivacyIT {

  private static final String PLANTED = "planted0815";

  @TempDir Path temporary;

  @Test
  void noFileContainsPlantedText() throws Exception {
    var data = temporary.resolve("data");
    var node = UUID.randomUUID();
    var good = new String(Nodes.message(node), UTF_8);
    var planted =
        good.replaceFirst("\\{", "{\"" + PLANTED + "\":\"" + PLANTED + "\",")
            .replace("\"insecure\"", "\"host" + PLANTED + "\":\"203.0.113.77\",\"insecure\"");
    try (var collector = RunningCollector.start(data)) {
      for (var i = 0; i < 50; i++) {
        var answer =
            collector.post(
                "kafka",
                planted.getBytes(UTF_8),
                "X-Forwarded-For",
                "203.0.113.77",
                "User-Agent",
                PLANTED,
                "Authorization",
                PLANTED,
                "Cookie",
                PLANTED,
                "product",
                PLANTED);
        assertThat(answer.status()).isEqualTo(204);
      }
      requireNoPlantedText(data);
      assertThat(collector.get("/metrics")).contains(PLANTED); // only the field's name, in memory
      collector.get("/figures.json");
      requireNoPlantedText(data);
      assertThat(collector.log()).doesNotContain(PLANTED).doesNotContain("203.0.113");
    }
    requireNoPlantedText(data);
    assertThat(Nodes.packed(data)).containsExactly(node);
    requireNoPlantedText(data);
    requireTheDayAndNoTime(data);
  }

  private static void requireNoPlantedText(Path data) throws IOException {
    try (var files = Files.walk(data)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var bytes = new String(Files.readAllBytes(file), ISO_8859_1);
        assertThat(bytes).as("%s", file).doesNotContain(PLANTED).doesNotContain("203.0.113");
      }
    }
  }

  /** Parquet compresses its content, so a search of the bytes is not enough. */
  private static void requireTheDayAndNoTime(Path data) throws Exception {
    try (var connection = DuckDb.inMemory(data.resolve(".scratch"));
        var statement = connection.createStatement()) {
      var parquet = "read_parquet(" + DuckDb.quoteLiteral(data) + " || '/kafka/*.parquet')";
      try (var columns = statement.executeQuery("DESCRIBE SELECT * FROM " + parquet)) {
        while (columns.next()) {
          assertThat(columns.getString(1)).doesNotContain(PLANTED);
          assertThat(columns.getString(2)).doesNotContain("TIME");
        }
      }
      try (var rows = statement.executeQuery("SELECT CAST(t AS VARCHAR) FROM " + parquet + " t")) {
        while (rows.next()) {
          assertThat(rows.getString(1)).doesNotContain(PLANTED).doesNotContain("203.0.113");
        }
      }
    }
  }
}
