package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short load test; {@code -Dcollector.load=300000} runs it in full. */
@Tag("full")
class LoadIT {

  private static final int MESSAGES = Integer.getInteger("collector.load", 10_000);

  @TempDir Path temporary;

  @Test
  void acceptsEachMessageOnItsOwnConnection() throws Exception {
    try (var collector = RunningCollector.start(temporary.resolve("data"))) {
      RunningCollector.command(
          "fleet", "--nodes", "1000", "--seed", "1", "--to", collector.uri("/").toString());
      var processor = collector.processorTime();
      var begin = System.nanoTime();
      var said =
          RunningCollector.command(
              "fleet", "--nodes", String.valueOf(MESSAGES), "--to", collector.uri("/").toString());
      var seconds = Duration.ofNanos(System.nanoTime() - begin).toMillis() / 1000.0;
      var cost = collector.processorTime().minus(processor).toMillis();
      assertThat(said).matches("(?s)Answers so far: \\{204=\\d+}\\s*");
      System.out.printf(
          "load: %,d messages in %.1f s with the sender's start, %,.0f a second, %.2f CPU-ms each%n",
          MESSAGES, seconds, MESSAGES / seconds, cost / (double) MESSAGES);
    }
  }
}
