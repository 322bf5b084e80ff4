package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.host.Kafka;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk space of a broker with several {@code log.dirs}. */
class KafkaVolumesIT {

  /**
   * Moves the formatted directories onto volumes that only the broker sees: one of 3 GiB, and one
   * of 5 GiB that holds two directories and is mounted a second time.
   */
  private static final String MOUNTS =
      """
      mv small small.saved; mv large large.saved; mv alias alias.saved; mkdir small large alias
      mount -t tmpfs -o size=3G small small
      mount -t tmpfs -o size=5G large large
      mount --bind large alias
      for each in small large alias; do cp -a $each.saved/. $each; done
      exec "$@"
      """;

  @TempDir Path directory;

  @Test
  void it_reports_the_sum_of_its_distinct_volumes() throws Exception {
    var broker =
        Kafka.alone(Run.newest("kafka").version(), directory)
            .set("log.dirs", "small/first,large/second,alias/third");
    try (var receiver = broker.receiver();
        var process =
            broker
                .commandWithAgent(QuickSettings.reportingTo(receiver))
                .under("unshare", "--map-root-user", "--mount", "sh", "-ec", MOUNTS, "sh")
                .start()) {
      broker.awaitUp(process);

      assertThat(receiver.awaitNext("{}").at("/environment/totalDiskSpace").asLong())
          .isEqualTo(8L << 30);
    }
  }
}
