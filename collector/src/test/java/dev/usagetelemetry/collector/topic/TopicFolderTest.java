package dev.usagetelemetry.collector.topic;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.deletion.Deletion;
import dev.usagetelemetry.collector.deletion.Selection;
import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.store.DayFile;
import dev.usagetelemetry.collector.store.DayWriter;
import dev.usagetelemetry.collector.store.ParquetWriter;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.store.TopicPosition;
import dev.usagetelemetry.collector.store.TopicRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a folder goes on in its topic after Kafka was restored, or a day was damaged. */
class TopicFolderTest {

  private static final String PARTITION = TopicPosition.partition("topic", 0);
  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);
  private static final LocalDate YESTERDAY = TODAY.minusDays(1);

  private DataFolder data;
  private TopicFolder store;

  /** A packed day has the offsets 0 to 9, yesterday 10 to 19, and today 20 to 29. */
  @BeforeEach
  void readThreeDays(@TempDir Path folder) throws Exception {
    data = DataFolder.in(folder);
    var clock = Clock.fixed(TODAY.atStartOfDay(ZoneOffset.UTC).toInstant(), ZoneOffset.UTC);
    store = new TopicFolder(data, new DayWriter(data), clock);
    store.store(messages(TODAY.minusDays(2), 0, 10));
    store.store(messages(YESTERDAY, 10, 20));
    store.store(messages(TODAY, 20, 30));
    pack(TODAY.minusDays(2));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void the_position_stays_while_the_topic_and_the_group_fit_it() throws Exception {
    assertThat(store.rewind(new TopicOffsets(at(3), at(30), at(30)))).isEmpty();
    assertThat(store.rewind(new TopicOffsets(at(3), at(50), at(45)))).isEmpty();
    assertThat(store.rewind(new TopicOffsets(at(40), at(50), TopicPosition.NONE))).isEmpty();

    assertThat(store.position()).contains(at(30));
  }

  @Test
  void a_shorter_topic_is_read_from_its_oldest_message_also_after_packing() throws Exception {
    assertThat(store.rewind(new TopicOffsets(at(3), at(8), at(5)))).containsExactly(PARTITION);
    assertThat(store.position()).contains(at(3));

    store.store(messages(TODAY, 3, 8));
    pack(YESTERDAY);
    pack(TODAY);
    assertThat(store.position()).contains(at(8));
  }

  @Test
  void a_restored_topic_that_has_grown_again_is_read_from_the_offset_of_the_group()
      throws Exception {
    assertThat(store.rewind(new TopicOffsets(at(0), at(50), at(15)))).isEmpty();

    assertThat(store.position()).contains(at(15));
  }

  @Test
  void a_deletion_does_not_cover_the_new_messages_of_a_shorter_topic() throws Exception {
    store.close();
    Deletion.erase(data, new Selection.Messages("", Set.of(TODAY), Set.of(), Set.of()));

    assertThat(store.rewind(new TopicOffsets(at(0), at(25), at(25)))).containsExactly(PARTITION);
    store.store(messages(TODAY, 20, 27));

    store.close();
    try (var day = DayFile.read(data.openDay(TODAY), data.scratch())) {
      assertThat(Rows.of(day, "SELECT node FROM messages"))
          .containsExactly(List.of(new UUID(0x8000, 25)), List.of(new UUID(0x8000, 26)));
    }
  }

  @Test
  @ExpectedWarnings("2026-11-26.duckdb was damaged and is now")
  void a_damaged_day_is_read_again_once_although_a_later_day_is_open() throws Exception {
    damage(YESTERDAY);
    var topic = new TopicOffsets(at(3), at(30), at(30));

    assertThat(store.rewind(topic)).isEmpty();
    assertThat(store.position()).contains(at(10));

    store.store(messages(TODAY, 20, 30));
    assertThat(store.rewind(topic)).isEmpty();
    assertThat(store.position()).contains(at(30));
  }

  @Test
  @ExpectedWarnings("2026-11-26.duckdb was damaged and is now")
  void a_damaged_day_is_read_again_although_a_later_day_is_packed() throws Exception {
    pack(TODAY);
    damage(YESTERDAY);

    assertThat(store.rewind(new TopicOffsets(at(3), at(30), at(30)))).isEmpty();

    assertThat(store.position()).contains(at(3));
  }

  private void pack(LocalDate day) throws Exception {
    store.close();
    assertThat(new ParquetWriter(data, BUILT_IN).pack(day)).isEmpty();
  }

  private void damage(LocalDate day) throws Exception {
    store.close();
    Files.writeString(data.openDay(day), "no database ".repeat(2_000));
  }

  private static TopicPosition at(long offset) {
    return new TopicPosition(Map.of(PARTITION, offset));
  }

  private static List<TopicRecord> messages(LocalDate day, long from, long to) {
    var body = "{\"version\":\"4.1.0\"}";
    return LongStream.range(from, to)
        .mapToObj(offset ->
            new TopicRecord(
                PARTITION, offset, day, new StoredMessage("kafka", new UUID(0x8000, offset), body)))
        .toList();
  }
}
