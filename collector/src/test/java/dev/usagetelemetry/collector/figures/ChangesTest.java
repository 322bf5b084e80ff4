package dev.usagetelemetry.collector.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.fleet.Fleet;
import dev.usagetelemetry.collector.fleet.ReportTable;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Cell;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Overlaps;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the page says about a month: what has changed, and nothing that chance explains. */
class ChangesTest {

  private static final Division FLAG =
      new Division(
          "flag",
          "Flag",
          "",
          List.of(
              new Division.Group(new Cell("yes", 0), "flag"),
              new Division.Group(new Cell("no", 0), "NOT flag")));

  @TempDir Path folder;

  @Test
  void a_group_that_has_doubled_is_named_with_both_shares() throws Exception {
    assertThat(changes(200, 400)).containsExactly("Flag yes: 40% of the nodes, up from 20%");
    assertThat(changes(400, 200)).containsExactly("Flag yes: 20% of the nodes, down from 40%");
  }

  @Test
  void a_change_that_chance_explains_is_not_named() throws Exception {
    assertThat(changes(400, 440)).isEmpty();
  }

  @Test
  void a_share_is_never_down_from_a_smaller_one() throws Exception {
    assertThat(changes(200, 400, "CASE WHEN flag THEN 0.01 ELSE 1 END", 20)).isEmpty();
  }

  @Test
  void nothing_is_said_about_fewer_nodes_than_the_smallest_group() throws Exception {
    assertThat(changes(0, 1000, "1", 1000))
        .containsExactly("Flag yes: 100% of the nodes, up from 0%");
    assertThat(changes(0, 1000, "1", 1001)).isEmpty();
  }

  private List<String> changes(int before, int now) throws SQLException {
    return changes(before, now, "1", 20);
  }

  /** Compares two days of a thousand nodes. Each was alone, and now is this part of a cluster. */
  private List<String> changes(int before, int now, String part, int least) throws SQLException {
    try (var connection = DuckDb.inMemory(folder);
        var statement = connection.createStatement()) {
      statement.execute(
          "CREATE VIEW before AS SELECT i < %d AS flag FROM range(1000) t(i)".formatted(before));
      statement.execute(
          "CREATE VIEW now AS SELECT i < %d AS flag FROM range(1000) t(i)".formatted(now));
      return new Changes(
              new PublicationPolicy(least, null),
              Overlaps.ofSingles(connection, "before", List.of(FLAG), "1"),
              Overlaps.ofSingles(connection, "now", List.of(FLAG), part))
          .words(List.of(FLAG));
    }
  }

  @Test
  void a_release_after_which_nodes_vanish_is_named() throws Exception {
    var days = new DaySpan(LocalDate.of(2026, 10, 24), LocalDate.of(2026, 12, 22));
    var kafka = Products.with(List.of()).find("kafka").orElseThrow();
    var fleet = Fleet.of(List.of(kafka), 1000, 7, days.from(), days.to());
    var bad = fleet.truth(kafka).badRelease().version();
    try (var connection = DuckDb.inMemory(folder)) {
      ReportTable.create(connection, folder, fleet, days.from(), days.to());
      var identity = NodeIdentity.of(connection, kafka, "days");
      assertThat(
              VanishedNodes.words(
                  connection, kafka, identity, days, new PublicationPolicy(20, null)))
          .singleElement()
          .asString()
          .contains("never seen again after version " + bad + ",");
    }
  }
}
