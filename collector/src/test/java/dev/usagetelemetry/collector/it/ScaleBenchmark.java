package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.store.DuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the disk space of a fleet, and the time and memory for its page, at three sizes. It
 * takes some minutes, so it runs only by name; {@link LoadIT} measures the intake.
 */
class ScaleBenchmark {

  @TempDir Path temporary;

  @ParameterizedTest
  @CsvSource({"100000, 3, 30", "1000000, 3, 30", "1000000, 30, 300"})
  void a_message_takes_80_bytes_and_a_page_1_GB_and_no_more_time_than_its_size_explains(
      int nodes, int days, int mostSeconds) throws Exception {
    var data = temporary.resolve("data");
    RunningCollector.command("fleet", "--nodes", String.valueOf(nodes), "--to", data.toString());
    var bytes = size(data);
    System.out.printf("storage: %,d messages take %.1f MB%n", nodes, bytes / 1e6);

    repeatTheDay(data, days);
    var log = temporary.resolve("publish.log");
    var begin = System.nanoTime();
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-jar",
                RunningCollector.JAR,
                "publish",
                "--data",
                data.toString(),
                "--to",
                temporary.resolve("page").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    var memory = 0L;
    var processor = Duration.ZERO;
    while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
      memory = Math.max(memory, mostMemory(process.pid()));
      processor = process.info().totalCpuDuration().orElse(processor);
    }
    var seconds = (System.nanoTime() - begin) / 1e9;
    assertThat(process.waitFor()).as(Files.readString(log)).isZero();
    System.out.printf(
        "page: %,d messages in %.1f s, %.1f s of processor time, %,d MB%n",
        (long) nodes * days, seconds, processor.toMillis() / 1000.0, memory / 1000);

    assertThat(bytes).isLessThanOrEqualTo(80L * nodes);
    assertThat(memory).isLessThanOrEqualTo(1_000_000);
    assertThat(seconds).isLessThanOrEqualTo(mostSeconds);
  }

  /** Adds days before the only one, with the same messages. */
  private static void repeatTheDay(Path data, int days) throws Exception {
    try (var connection = DuckDb.inMemory(data.resolve(".scratch"));
        var statement = connection.createStatement();
        var files = Files.newDirectoryStream(data, "[a-z]*")) {
      for (var product : files) {
        var packed = only(product);
        var day = LocalDate.parse(packed.getFileName().toString().replace(".parquet", ""));
        for (var before = 1; before < days; before++) {
          var date = day.minusDays(before);
          statement.execute(
              "COPY (SELECT * REPLACE (DATE '%s' AS day) FROM read_parquet(%s)) TO %s (FORMAT parquet)"
                  .formatted(
                      date,
                      DuckDb.quoteLiteral(packed),
                      DuckDb.quoteLiteral(product.resolve(date + ".parquet"))));
        }
      }
    }
  }

  private static Path only(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.findFirst().orElseThrow();
    }
  }

  private static long size(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** The process's peak memory so far, in kB. */
  private static long mostMemory(long pid) throws IOException {
    var status = Path.of("/proc/" + pid + "/status");
    try {
      return Files.readString(status)
          .lines()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst()
          .orElse(0);
    } catch (IOException ended) {
      return 0;
    }
  }
}
