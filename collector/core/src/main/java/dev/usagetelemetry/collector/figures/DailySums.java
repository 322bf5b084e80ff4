package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sums of some counts on each of the last days, without tests; of uses, their rates. */
final class DailySums {

  /** Creates the view {@code counting}: the messages of these days, without those of tests. */
  private static final String VIEW = "CREATE OR REPLACE VIEW counting AS FROM lately WHERE %s";

  private static final int DAYS = 60;

  private final Map<LocalDate, Map<SchemaField, RoundedSum>> days = new TreeMap<>();

  /** Reads only these fields. Leaves the view {@code counting} for {@link FeatureUsers}. */
  DailySums(
      Connection connection,
      List<SchemaField> fields,
      NodeIdentity identity,
      InstallationCounts counts,
      PublicationPolicy policy)
      throws SQLException {
    var span = counts.lately(DAYS);
    try (var statement = connection.createStatement()) {
      statement.execute(
          "CREATE OR REPLACE VIEW lately AS FROM days WHERE day BETWEEN DATE %s AND DATE %s"
              .formatted(DuckDb.quoteLiteral(span.from()), DuckDb.quoteLiteral(span.to())));
      statement.execute(
          "CREATE OR REPLACE TEMP TABLE seen_lately AS " + TestRuns.seenAgain("lately"));
      statement.execute(
          VIEW.formatted("NOT " + TestRuns.IS_YOUNG + " OR node IN (FROM seen_lately)"));
      if (policy.withTests() || span.days() == 1 || isEverybodyATest(connection)) {
        statement.execute(VIEW.formatted("true"));
      }
    }
    var sums =
        fields.stream()
            .map(field -> sql(field, identity.rounding()))
            .collect(Collectors.joining(", "));
    // Shares read the members of each cluster, which is slow, and lasting ids need no factor.
    var share = counts.estimates().areNamed() ? "0" : identity.share().most();
    var sql = "SELECT day, sum(%s), %s FROM counting GROUP BY 1".formatted(share, sums);
    for (var row : Rows.of(connection, sql)) {
      var day = LocalDate.parse(String.valueOf(row.get(0)));
      var factor = factor(counts, day, Rows.real(row.get(1)));
      var ofDay = new HashMap<SchemaField, RoundedSum>();
      for (var at = 0; at < fields.size(); at++) {
        ofDay.put(fields.get(at), RoundedSum.of(row, 2 + at * RoundedSum.COLUMNS).times(factor));
      }
      days.put(day, ofDay);
    }
  }

  private static boolean isEverybodyATest(Connection connection) throws SQLException {
    return Rows.of(
                connection,
                "SELECT 1 FROM lately WHERE NOT %s LIMIT 1".formatted(TestRuns.IS_YOUNG))
            .isEmpty()
        && Rows.of(connection, "SELECT 1 FROM counting LIMIT 1").isEmpty();
  }

  private static String sql(SchemaField field, Rounding rounding) {
    return RoundedSum.sql(
        DuckDb.quoteIdentifier(field.column()),
        count -> field.meaning() == Meaning.USES ? UseRate.of(count) : count,
        rounding);
  }

  /**
   * Without lasting ids, a server that has just restarted is left out like a test. The estimate of
   * installations knows how many those are, and they are taken to be like the others.
   *
   * @param counted the installations that the day's rows add up to
   */
  private static double factor(InstallationCounts counts, LocalDate day, double counted) {
    var estimated = counts.estimates().in(DaySpan.day(day), counts.counted()).atMost();
    return counted < 1 || Math.abs(estimated - counted) < 1 ? 1 : estimated / counted;
  }

  Optional<RoundedSum> on(LocalDate day, SchemaField field) {
    return Optional.ofNullable(days.getOrDefault(day, Map.of()).get(field));
  }

  /** A row for each day, with a number for each field; none if all are hidden. */
  List<List<@Nullable Object>> rows(List<SchemaField> fields, Threshold threshold) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var day : days.keySet()) {
      var row = new ArrayList<@Nullable Object>(List.of(day.toString()));
      fields.forEach(
          field -> row.add(on(day, field).map(sum -> sum.atLeast(threshold)).orElse(null)));
      // The days before a field was introduced say nothing.
      if (!rows.isEmpty() || row.stream().skip(1).anyMatch(each -> each != null)) {
        rows.add(row);
      }
    }
    return rows;
  }
}
