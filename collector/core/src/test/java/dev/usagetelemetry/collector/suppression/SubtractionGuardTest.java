package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that two charts do not reveal a small group together. */
class SubtractionGuardTest {

  private static final Threshold THRESHOLD = new Threshold(20);

  @TempDir Path spill;

  @Test
  void a_group_that_differs_from_another_by_a_few_nodes_is_rounded() throws SQLException {
    assertThat(second("i < 60", "i < 53"))
        .as("seven are only in the first")
        .hasToString("[60, 40]");
    assertThat(second("i < 53", "i < 57")).as("the other way round").hasToString("[60, 40]");
  }

  @Test
  void groups_that_together_miss_a_few_nodes_are_rounded() throws SQLException {
    assertThat(second("i < 50", "i >= 55")).as("five are in neither").hasToString("[40, 60]");
  }

  @Test
  void groups_that_differ_by_none_or_many_nodes_stay_exact() throws SQLException {
    assertThat(second("i < 53", "i < 53")).as("the same nodes").hasToString("[53, 47]");
    assertThat(second("i < 80", "i < 53")).as("27 are left").hasToString("[53, 47]");
    assertThat(second("i < 50", "i % 2 = 0")).as("neither is in the other").hasToString("[50, 50]");
  }

  @Test
  void an_exact_group_does_not_reveal_what_a_blurred_one_hides() throws SQLException {
    try (var connection = DuckDb.inMemory(spill)) {
      var nodes = nodes(connection, "i");
      var groups =
          List.of(
              new Group("new", "i < 63"),
              new Group("old", "i BETWEEN 63 AND 96"),
              new Group("other", ""));
      var counts = Map.of("new", servers(63), "old", servers(34), "rare", servers(3));
      var versions = Division.of("version", "", "", groups, THRESHOLD.breakdown(counts));

      assertThat(second(nodes, versions, "i BETWEEN 63 AND 96")).hasToString("[40, 60]");
    }
  }

  @Test
  void a_group_that_differs_from_another_by_one_large_cluster_is_withdrawn() throws SQLException {
    assertThat(second("i < 80", "i < 50", "if(i BETWEEN 50 AND 79, 50, i)")).isEmpty();
  }

  private List<@Nullable Figure> second(String first, String second) throws SQLException {
    return second(first, second, "i");
  }

  private List<@Nullable Figure> second(String first, String second, String installation)
      throws SQLException {
    try (var connection = DuckDb.inMemory(spill)) {
      var nodes = nodes(connection, installation);
      return second(nodes, division(nodes, first), second);
    }
  }

  /** Returns the yeses and noes of the second of two charts; empty if it is left out. */
  private static List<@Nullable Figure> second(Relation nodes, Division first, String second)
      throws SQLException {
    var guarded =
        SubtractionGuard.of(nodes, List.of(first, division(nodes, second)), true, THRESHOLD);
    assertThat(guarded.getFirst().installations())
        .as("the first chart is not rounded")
        .isNotEmpty();
    if (guarded.size() == 1) {
      return List.of();
    }
    var bars = guarded.get(1);
    return bars.installations().isEmpty()
        ? Stream.of("yes", "no").map(bars.division().nodes()::count).toList()
        : Stream.of(0, 1).map(bars::installationCountAt).toList();
  }

  private static Relation nodes(Connection connection, String installation) {
    return Relation.of(
        connection,
        "SELECT i, (%s)::INTEGER AS _installation, _installation AS _slot, 1 AS _max_weight, 0 AS _share FROM range(100) t(i)"
            .formatted(installation));
  }

  private static Division division(Relation nodes, String condition) throws SQLException {
    var count = nodes.where(condition).count();
    return new Division(
        "id",
        "title",
        "about",
        List.of(new Group("yes", condition), new Group("no", "NOT (" + condition + ")")),
        THRESHOLD.breakdown(Map.of("yes", servers(count), "no", servers(100 - count))));
  }
}
