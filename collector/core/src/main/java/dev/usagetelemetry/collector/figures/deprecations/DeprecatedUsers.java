package dev.usagetelemetry.collector.figures.deprecations;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.use.DailySums;
import dev.usagetelemetry.collector.figures.use.FeatureUsers;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Eras;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the users of deprecated features, week by week. Unlike {@link FeatureUsers} it must miss
 * nobody, since "none" makes somebody remove a feature. So it also reads the days that no id links
 * to the others, and those without ids. Of such parts of a week, the one with the most counts.
 */
final class DeprecatedUsers {

  /** A part is the days with the same ids, or one day of the nodes without an id. */
  private static final String KEPT =
      """
      node, coalesce("countedFor", 0) AS seconds, (DATE %1$s - day) // 7 AS week, %2$s AS named,
      CASE WHEN NOT %2$s THEN day WHEN day >= DATE %3$s THEN DATE %3$s END AS part,
      CASE WHEN %2$s THEN %4$s ELSE node END AS unit, %5$s AS share
      """;

  private static final String SQL =
      """
      SELECT place, week, named, part, count(*) FILTER (used), sum(weight),
        sum(weight) FILTER (used IS NOT NULL), sum(weight) FILTER (used),
        sum(weight) FILTER (watched), sum(weight) FILTER (used AND watched)
      FROM (
        SELECT %1$s AS place, week, named, part, bool_or(%2$s) AS used,
          sum(CASE WHEN %2$s IS NOT NULL THEN seconds END) >= %4$d AS watched,
          (CASE WHEN named THEN %5$s::INTEGER ELSE max(share) END)::DOUBLE AS weight
        FROM %3$s GROUP BY place, week, named, part, unit
      ) GROUP BY 1, 2, 3, 4
      """;

  /**
   * The installations of one week, for one feature.
   *
   * @param seen how many installations, or nodes without an id, have reported a use
   */
  record Users(double all, double reporting, double estimated, long seen) {

    static final Users NONE = new Users(0, 0, 0, 0);

    private Users plus(Users other) {
      return new Users(
          all + other.all,
          reporting + other.reporting,
          estimated + other.estimated,
          seen + other.seen);
    }

    private Users max(Users other) {
      return new Users(
          Math.max(all, other.all),
          Math.max(reporting, other.reporting),
          Math.max(estimated, other.estimated),
          Math.max(seen, other.seen));
    }
  }

  private record Key(String feature, long weeksAgo, boolean isNamed) {}

  private final Map<Key, Users> counted = new HashMap<>();
  private final InstallationCounts counts;
  private final boolean areInstallations;

  DeprecatedUsers(
      Relation messages, Product product, NodeIdentity identity, InstallationCounts counts)
      throws SQLException {
    this.counts = counts;
    this.areInstallations = !counts.onLastDay().isRange() && counts.onLastDay().atMost() > 0;
    var stored = messages.columns();
    var deprecations = product.deprecations();
    var values =
        deprecations.stream()
            .map(each -> Eras.ifReportable(product, each, isUsed(each, stored)))
            .toList();
    var last = counts.data().to();
    var kept =
        KEPT.formatted(
            DuckDb.quoteLiteral(last),
            areInstallations && counts.estimates().areNamed() ? identity.isNamed() : "false",
            DuckDb.quoteLiteral(DaySpan.ofIds(last).from()),
            identity.installation(),
            areInstallations ? identity.share().most() : "1");
    for (var batch : FieldRows.ofExpressions(messages, kept, values)) {
      var sql =
          SQL.formatted(
              FieldRows.PLACE,
              FieldRows.VALUE,
              batch,
              FeatureUsers.LONG_ENOUGH,
              NodeIdentity.isInstallation("share"));
      for (var row : Rows.of(batch.connection(), sql)) {
        add(deprecations.get((int) Rows.number(row.get(0))), row);
      }
    }
  }

  /** What is counted. */
  String among() {
    return areInstallations ? "installations" : "nodes";
  }

  Users of(Deprecation deprecation, int weeksAgo) {
    return counted
        .getOrDefault(new Key(deprecation.feature(), weeksAgo, true), Users.NONE)
        .plus(counted.getOrDefault(new Key(deprecation.feature(), weeksAgo, false), Users.NONE));
  }

  /** NULL if the message lacks the field. An older schema may have given it another type. */
  private static String isUsed(Deprecation deprecation, Set<String> stored) {
    return deprecation.fields().stream()
        .map(SchemaField::column)
        .filter(stored::contains)
        .map(DuckDb::quoteIdentifier)
        .map(
            column ->
                deprecation.word().isEmpty()
                    ? "TRY_CAST(%s AS DOUBLE) > 0".formatted(column)
                    : column + "::VARCHAR = " + DuckDb.quoteLiteral(deprecation.word()))
        .map(condition -> ", " + condition)
        .collect(Collectors.joining("", "greatest(NULL::BOOLEAN", ")"));
  }

  private void add(Deprecation deprecation, List<@Nullable Object> row) {
    var all = Rows.real(row.get(5));
    var reporting = Rows.real(row.get(6));
    var users = Rows.real(row.get(7));
    // A state is known at once, and a use only after some time.
    if (deprecation.fields().get(0).meaning() == SchemaField.Meaning.USES) {
      users = FeatureUsers.estimate(reporting, users, Rows.real(row.get(8)), Rows.real(row.get(9)));
    }
    var factor =
        areInstallations && !counts.estimates().areNamed()
            ? DailySums.factor(counts, LocalDate.parse(String.valueOf(row.get(3))), all)
            : 1;
    counted.merge(
        new Key(deprecation.feature(), Rows.number(row.get(1)), Boolean.TRUE.equals(row.get(2))),
        new Users(all * factor, reporting * factor, users * factor, Rows.number(row.get(4))),
        Users::max);
  }
}
