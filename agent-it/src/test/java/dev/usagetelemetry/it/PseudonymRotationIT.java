package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.AgentJar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks whether a node can be tracked: restarts a real broker with the same data, also 90 days
 * later by java.time's clock.
 */
@Tag("full")
class PseudonymRotationIT {

  private static final Pattern ID =
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

  @TempDir Path directory;

  @Test
  void all_ids_change_in_the_next_period() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    var now = ids(kafka, "");
    assertThat(now).isNotEmpty();
    assertThat(ids(kafka, "")).as("restarted").isEqualTo(now);

    var later = Duration.ofDays(90).toMillis();
    kafka.option("-javaagent:" + laterClock(), "-Dlater.millis=" + later);
    var inNinetyDays = ids(kafka, "");
    assertThat(inNinetyDays).hasSameSizeAs(now).doesNotContainAnyElementsOf(now);
  }

  @Test
  void all_ids_change_after_a_rotation() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    var before = ids(kafka, "");
    var after = ids(kafka, ",rotation=PLANTED-rotation");
    assertThat(after).hasSameSizeAs(before).doesNotContainAnyElementsOf(before);
    assertThat(ids(kafka, ",rotation=PLANTED-rotation")).as("restarted").isEqualTo(after);
  }

  private Path laterClock() throws Exception {
    var byteBuddy = ByteBuddy.class.getProtectionDomain().getCodeSource().getLocation();
    return AgentJar.of(
        "com.example.program.LaterClockAgent", directory, Path.of(byteBuddy.toURI()));
  }

  private static Set<String> ids(Kafka kafka, String settings) throws IOException {
    try (var receiver = new Receiver();
        var process = kafka.start(QuickSettings.reportingTo(receiver) + settings)) {
      receiver.awaitNext(message -> message.at("/gossip").size() == 1);
      Planted.assertNotInMessages(receiver.bodies());
      var last = receiver.bodies().get(receiver.bodies().size() - 1);
      process.terminate();
      return ID.matcher(last).results().map(MatchResult::group).collect(Collectors.toSet());
    }
  }
}
