package dev.usagetelemetry.collector.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which topics keep what a 204 promises. */
class TopicCheckTest {

  @ParameterizedTest
  @ValueSource(strings = {"604800000", "-1"})
  void threeReplicasOfWhichTwoAreInSyncKeepIt(String retention) {
    var configuration =
        Map.of(
            "min.insync.replicas",
            "2",
            "retention.ms",
            retention,
            "retention.bytes",
            "-1",
            "message.timestamp.type",
            "CreateTime",
            "unclean.leader.election.enable",
            "false");
    assertThat(TopicCheck.faults(3, configuration)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1, min.insync.replicas, 2, a 204 means one copy",
    "3, min.insync.replicas, 1, a 204 means one copy",
    "3, retention.ms, 86400000, may forget messages",
    "3, retention.bytes, 1073741824, when a partition is full",
    "3, unclean.leader.election.enable, true, may lose messages that got a 204",
    "3, message.timestamp.type, LogAppendTime, keeps the time",
    "3, cleanup.policy, 'compact,delete', only the last message of a node",
    "3, message.timestamp.before.max.ms, 3600000, refuses messages late in the day"
  })
  void whatBreaksAPromiseIsNamed(int replicas, String setting, String value, String fault) {
    assertThat(TopicCheck.faults(replicas, Map.of(setting, value)))
        .singleElement()
        .asString()
        .contains(fault);
  }
}
