package dev.usagetelemetry.collector.store;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.folder.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what is left of a day after its file was damaged. */
class DamagedDayTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);
  private static final int GROUPS = 10;

  @TempDir Path folder;
  private DataFolder data;
  private Path file;

  /** Closes a day without a checkpoint, which leaves its files as a failing machine does. */
  @BeforeEach
  void leaveALog() throws IOException, SQLException {
    data = DataFolder.in(folder.resolve("data"));
    file = data.openDay(DAY);
    try (var day = OpenDay.open(data, DAY);
        var connection = day.newConnection();
        var statement = connection.createStatement()) {
      statement.execute("PRAGMA disable_checkpoint_on_shutdown");
      for (var group = 0; group < GROUPS; group++) {
        day.append(List.of(new StoredMessage("kafka", new UUID(0, group), "{}")));
      }
    }
    assertThat(Path.of(file + ".wal")).isNotEmptyFile();
  }

  private long messages() throws SQLException {
    try (var day = OpenDay.open(data, DAY);
        var connection = day.newConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT count(*) FROM messages")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Test
  void aWholeLogIsReadWhole() throws SQLException {
    assertThat(messages()).isEqualTo(GROUPS);
  }

  /** Sectors that were never written, and a flipped bit; counted from the end of the log. */
  @ParameterizedTest
  @ValueSource(ints = {60, 200, 1000, 1500})
  @ExpectedWarnings("The rest of it is read, and a copy is in")
  void theRestOfATornLogIsReadAndACopyIsKept(int fromEnd) throws IOException, SQLException {
    var log = Path.of(file + ".wal");
    var bytes = Files.readAllBytes(log);
    bytes[bytes.length - fromEnd] ^= 0x55;
    Files.write(log, bytes);
    assertThat(messages()).isBetween(GROUPS - 2L, (long) GROUPS);
    assertThat(Path.of(log + ".damaged")).hasBinaryContent(bytes);
  }

  @Test
  @ExpectedWarnings("The rest of it is read, and it stays as it is")
  void aReaderGetsTheRestOfATornLogAndLeavesItAsItIs() throws IOException, SQLException {
    var log = Path.of(file + ".wal");
    var bytes = Files.readAllBytes(log);
    bytes[bytes.length - 200] ^= 0x55;
    Files.write(log, bytes);
    try (var reader = DayFile.read(file, data.scratch())) {
      assertThat(Relation.of(reader, "FROM messages").count())
          .isBetween(GROUPS - 2L, (long) GROUPS);
    }
    assertThat(log).hasBinaryContent(bytes);
    assertThat(data.damagedDays()).isEmpty();
  }

  @Test
  void anEmptyFileThatAFullDiskHasLeftIsNotSetAside() throws IOException, SQLException {
    data.removeOpenDay(DAY);
    Files.createFile(file);
    assertThat(messages()).isZero();
    assertThat(data.damagedDays()).isEmpty();
  }

  @Test
  @ExpectedWarnings("The rest of it is read, and a copy is in")
  void aLogThatEndsInZerosLosesOnlyThem() throws IOException, SQLException {
    var log = Path.of(file + ".wal");
    var bytes = Files.readAllBytes(log);
    Arrays.fill(bytes, bytes.length - 100, bytes.length, (byte) 0);
    Files.write(log, bytes);
    assertThat(messages()).isEqualTo(GROUPS - 1);
  }

  @Test
  @ExpectedWarnings("was damaged and is now")
  void aFileThatIsNoDatabaseIsSetAside() throws IOException, SQLException {
    Files.writeString(file, "damaged");
    assertThat(messages()).isZero();
    assertThat(Path.of(file + ".damaged")).hasContent("damaged");
  }

  @Test
  @ExpectedWarnings({".damaged. A new one begins", ".damaged.2. A new one begins"})
  void whatIsSetAsideTwiceIsKeptUntilItsDayExpires() throws IOException, SQLException {
    for (var damage : List.of("first", "second")) {
      Files.writeString(file, damage);
      Files.writeString(Path.of(file + ".wal"), damage);
      assertThat(messages()).isZero();
    }
    assertThat(Path.of(file + ".damaged")).hasContent("first");
    assertThat(Path.of(file + ".damaged.2")).hasContent("second");

    Files.delete(file);
    var archive = new Archive(data, BUILT_IN);
    archive.tidy(DAY.plusDays(2), Period.ofDays(3));
    assertThat(data.damagedDays()).isNotEmpty();
    archive.tidy(DAY.plusDays(3), Period.ofDays(3));
    assertThat(data.damagedDays()).isEmpty();
  }

  @Test
  @ExpectedWarnings("was older than its file")
  void aLogThatIsLeftFromAnEarlierCopyIsSetAside() throws IOException, SQLException {
    var log = Path.of(file + ".wal");
    var stale = Files.readAllBytes(log);
    try (var day = OpenDay.open(data, DAY)) {
      day.append(List.of(another()));
    }
    Files.write(log, stale);

    assertThat(messages()).isEqualTo(GROUPS + 1);
    assertThat(Path.of(log + ".damaged")).hasBinaryContent(stale);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it cannot remove an open file")
  void aRemovedFileTakesNoMessage() throws IOException, SQLException {
    try (var day = OpenDay.open(data, DAY)) {
      Files.delete(file);
      assertThatThrownBy(() -> day.append(List.of(another()))).hasMessageContaining("was removed");
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it cannot remove an open file")
  @ExpectedWarnings("was removed or replaced")
  void afterTodaysFileIsRemovedTheNextMessageBeginsAnother() throws Exception {
    try (var store =
        MessageStore.open(
            data, Clock.fixed(DAY.atStartOfDay().toInstant(ZoneOffset.UTC), ZoneOffset.UTC))) {
      data.removeOpenDay(DAY);
      store.store(another()).toCompletableFuture().get();
    }
    assertThat(messages()).isEqualTo(1);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it cannot remove an open file")
  void afterTheLogIsRemovedACrashLosesNothing() throws IOException, SQLException {
    var crashed = DataFolder.in(folder.resolve("crashed"));
    try (var day = OpenDay.open(data, DAY)) {
      day.append(List.of(another()));
      Files.delete(Path.of(file + ".wal"));
      day.append(List.of(another()));
      Files.copy(file, crashed.openDay(DAY));
    }
    data = crashed;
    assertThat(messages()).isEqualTo(GROUPS + 2);
  }

  private static StoredMessage another() {
    return new StoredMessage("kafka", UUID.randomUUID(), "{}");
  }
}
