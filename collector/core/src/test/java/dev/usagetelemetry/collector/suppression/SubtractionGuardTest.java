package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that two charts do not reveal a small group together. */
class SubtractionGuardTest {

  @TempDir Path spill;

  @Test
  void withdrawsAGroupThatDiffersFromAnotherByAFewNodes() throws SQLException {
    assertThat(isSecondShown("i < 60", "i < 50"))
        .as("ten are in one and not in the other")
        .isFalse();
    assertThat(isSecondShown("i < 50", "i < 60")).as("the other way round").isFalse();
  }

  @Test
  void withdrawsGroupsThatTogetherMissAFewNodes() throws SQLException {
    assertThat(isSecondShown("i < 50", "i >= 55")).as("five are in neither").isFalse();
  }

  @Test
  void keepsGroupsThatDifferByNoneOrManyNodes() throws SQLException {
    assertThat(isSecondShown("i < 50", "i < 50")).as("the same nodes").isTrue();
    assertThat(isSecondShown("i < 80", "i < 50")).as("thirty are left").isTrue();
    assertThat(isSecondShown("i < 50", "i % 2 = 0")).as("neither is in the other").isTrue();
  }

  /** Whether the second of two charts about a hundred nodes is shown. */
  private boolean isSecondShown(String first, String second) throws SQLException {
    try (var connection = DuckDb.inMemory(spill)) {
      try (var statement = connection.createStatement()) {
        statement.execute("CREATE VIEW day AS SELECT i FROM range(100) t(i)");
      }
      var divisions = List.of(division(connection, first), division(connection, second));
      var overlaps = Overlaps.of(connection, "day", divisions, "1");
      var withdrawn =
          new SubtractionGuard(divisions, overlaps, 20, Measure.NODES).withdrawn(new BitSet());
      assertThat(withdrawn.get(0)).isFalse();
      return !withdrawn.get(1);
    }
  }

  private static Division division(Connection connection, String condition) throws SQLException {
    var count =
        Rows.number(
            Rows.of(connection, "SELECT count(*) FROM day WHERE " + condition).get(0).get(0));
    return new Division(
        "id",
        "title",
        "about",
        List.of(
            new Group(new Cell("yes", count), condition),
            new Group(new Cell("no", 100 - count), "NOT (" + condition + ")")));
  }
}
