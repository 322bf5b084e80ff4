package dev.usagetelemetry.collector.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** The build replaces the lz4-java of Kafka's client, and a topic may be compressed with it. */
class Lz4Test {
  @Test
  void kafkas_client_reads_what_it_has_compressed() {
    var text = "{\"version\": \"1.2.3\"}".repeat(10_000);

    var batch =
        MemoryRecords.withRecords(
            Compression.lz4().build(), new SimpleRecord(text.getBytes(UTF_8)));

    assertThat(batch.sizeInBytes()).isLessThan(text.length() / 10);
    assertThat(batch.records())
        .extracting(each -> UTF_8.decode(each.value()).toString())
        .containsExactly(text);
  }
}
