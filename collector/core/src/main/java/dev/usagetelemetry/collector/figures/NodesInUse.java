package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Separates the nodes in use from {@link TestRuns}. */
final class NodesInUse {

  /** The nodes of another day that were young on this one. */
  private static final String SEEN_AGAIN =
      """
      CREATE OR REPLACE TEMP TABLE seen_again_%3$s AS
      SELECT DISTINCT node FROM days WHERE day <> DATE %1$s
        AND day BETWEEN DATE %1$s - %2$d AND DATE %1$s + %2$d
        AND node IN (SELECT node FROM %3$s WHERE %4$s)
      """;

  private static final String IN_USE =
      "(NOT " + TestRuns.IS_YOUNG + " OR node IN (FROM seen_again_%s))";

  private static final String COUNTS =
      "SELECT %1$s, count(*) FILTER (%2$s), count(*) FILTER (NOT %2$s) FROM %3$s GROUP BY 1";

  private final Connection connection;
  private final VersionCounts versions;
  private final PublicationPolicy policy;
  private final DaySpan data;

  /** The views whose nodes were looked for on other days. That reads up to 60 files. */
  private final Set<String> searched = new HashSet<>();

  NodesInUse(
      Connection connection, VersionCounts versions, PublicationPolicy policy, DaySpan data) {
    this.connection = connection;
    this.versions = versions;
    this.policy = policy;
    this.data = data;
  }

  /**
   * Makes a view of them. It has everybody if there is no other day, and all who run a new release:
   * they cannot have been up for long.
   *
   * @param everybody a view with all nodes of the day
   * @return how many tests were left out
   */
  long select(String view, String everybody, LocalDate day) throws SQLException {
    try (var statement = connection.createStatement()) {
      var all = "CREATE OR REPLACE VIEW %s AS FROM %s".formatted(view, everybody);
      statement.execute(all);
      if (policy.withTests() || data.days() == 1) {
        return 0;
      }
      var inUse = "(%s OR (%s) IS TRUE)".formatted(inUse(everybody, day), versions.isNewOn(day));
      var version = versions.division(versions.on(day)).groupNumber();
      var groups = count(COUNTS.formatted(version, inUse, everybody));
      var apart = groups.stream().filter(this::canBeApart).toList();
      if (apart.isEmpty() || groups.stream().allMatch(group -> group.inUse() == 0)) {
        return 0;
      }
      var numbers = apart.stream().map(Counted::number).toList();
      statement.execute("%s WHERE %s OR (%s) NOT IN %s".formatted(all, inUse, version, numbers));
      return apart.stream().mapToLong(Counted::tests).sum();
    }
  }

  /**
   * Makes a view to compare with another day's. It makes no exception for a version: tests that
   * count on one day only would look like a change. So its numbers must be published rounded.
   */
  void selectComparable(String view, String everybody, LocalDate day) throws SQLException {
    try (var statement = connection.createStatement()) {
      var inUse = policy.withTests() ? "true" : inUse(everybody, day);
      statement.execute(
          "CREATE OR REPLACE VIEW %s AS FROM %s WHERE %s".formatted(view, everybody, inUse));
    }
  }

  /** The same for headlines. It has everybody if nothing tells tests apart. */
  void selectWithoutTests(String view, String everybody, LocalDate day) throws SQLException {
    selectComparable(view, everybody, day);
    if (data.days() == 1
        || Rows.of(connection, "SELECT 1 FROM %s LIMIT 1".formatted(view)).isEmpty()) {
      try (var statement = connection.createStatement()) {
        statement.execute("CREATE OR REPLACE VIEW %s AS FROM %s".formatted(view, everybody));
      }
    }
  }

  /** Whether a node of a day's view is in use, as SQL. */
  private String inUse(String everybody, LocalDate day) throws SQLException {
    if (searched.add(everybody)) {
      try (var statement = connection.createStatement()) {
        statement.execute(
            SEEN_AGAIN.formatted(
                DuckDb.quoteLiteral(day), TestRuns.AROUND, everybody, TestRuns.IS_YOUNG));
      }
    }
    return IN_USE.formatted(everybody);
  }

  /** The nodes of one group of versions. */
  private record Counted(long number, long inUse, long tests) {}

  private List<Counted> count(String sql) throws SQLException {
    var groups = new ArrayList<Counted>();
    for (var row : Rows.of(connection, sql)) {
      groups.add(
          new Counted(Rows.number(row.get(0)), Rows.number(row.get(1)), Rows.number(row.get(2))));
    }
    return groups;
  }

  /** The versions over time count everybody, so a reader can compute both parts of each. */
  private boolean canBeApart(Counted group) {
    var least = Math.max(1, policy.minGroup());
    return group.tests() >= least && (group.inUse() == 0 || group.inUse() >= least);
  }
}
