package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.nio.file.Path;
import java.sql.SQLException;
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

  @Test
  void withdrawsAGroupThatDiffersFromAnotherByOneLargeCluster() throws SQLException {
    assertThat(isSecondShown("i < 80", "i < 50", "if(i BETWEEN 50 AND 79, 50, i)")).isFalse();
  }

  private boolean isSecondShown(String first, String second) throws SQLException {
    return isSecondShown(first, second, "i");
  }

  /** Whether the second of two charts about a hundred nodes is shown. */
  private boolean isSecondShown(String first, String second, String installation)
      throws SQLException {
    try (var connection = DuckDb.inMemory(spill)) {
      var nodes =
          Relation.of(
              connection,
              "SELECT i, (%s)::INTEGER AS _installation, _installation AS _slot, 1 AS _max_weight, 0 AS _share FROM range(100) t(i)"
                  .formatted(installation));
      var divisions = List.of(division(nodes, first), division(nodes, second));
      var overlaps = Overlaps.of(nodes, divisions);
      var withdrawn = new SubtractionGuard(divisions, overlaps, new Threshold(20)).withdrawn();
      assertThat(withdrawn.get(0)).isFalse();
      return !withdrawn.get(1);
    }
  }

  private static Division division(Relation nodes, String condition) throws SQLException {
    var count = nodes.where(condition).count();
    return new Division(
        "id",
        "title",
        "about",
        List.of(
            new Group("yes", new Figure(count), condition),
            new Group("no", new Figure(100 - count), "NOT (" + condition + ")")));
  }
}
