package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with thousands of topics has as many open files. */
@Tag("full")
class ManyOpenFilesIT {

  private static final int MESSAGES = 5;

  @TempDir Path directory;

  @Test
  void a_message_costs_the_same_with_10_and_with_19000_open_files() throws IOException {
    var few = new EmbeddedServer(directory.resolve("few"));
    var many = new EmbeddedServer(directory.resolve("many"));
    try (var ofFew = new Receiver();
        var ofMany = new Receiver();
        var withFew = few.startWithFiles(10, few.command(ofFew));
        var withMany = many.startWithFiles(19_000, many.command(ofMany))) {
      // The first message also loads classes.
      ofFew.awaitAny();
      ofMany.awaitAny();
      var beforeFew = processorTime(withFew);
      var beforeMany = processorTime(withMany);
      for (var i = 0; i < MESSAGES; i++) {
        ofFew.awaitNext(message -> true);
        ofMany.awaitNext(message -> true);
      }
      var costOfFew = processorTime(withFew).minus(beforeFew);
      var costOfMany = processorTime(withMany).minus(beforeMany);

      assertThat(costOfMany.minus(costOfFew).dividedBy(MESSAGES))
          .as("more for each message, of %s and %s", costOfFew, costOfMany)
          .isLessThan(Duration.ofMillis(50));
      assertThat(withMany.err()).containsOnlyOnce("\nTelemetry\n---------\n");
    }
  }

  private static Duration processorTime(JavaProcess process) {
    return process.jvm().info().totalCpuDuration().orElseThrow();
  }
}
