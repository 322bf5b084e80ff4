package dev.usagetelemetry.collector.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a synthetic fleet reports, as a table with the columns that counts need. It is much faster
 * than writing, reading and storing whole messages.
 */
public final class ReportTable {

  private static final String TABLE =
      """
      SELECT day, node, uptime, version, size AS "configuration.clusterSize",
        size AS "cluster.memberCount", 17::BIGINT AS "environment.javaVersion",
        CASE WHEN members IS NOT NULL THEN map(string_split(members, ' ')::UUID[],
          list_transform(string_split(members, ' '), lambda each: 'Alive')) END AS gossip
      FROM read_csv(%s, header = false, columns = {day: 'DATE', node: 'UUID', uptime: 'BIGINT',
        version: 'VARCHAR', size: 'BIGINT', members: 'VARCHAR'})
      """;

  private ReportTable() {}

  /** Creates the table. */
  public static Relation create(
      Connection connection, Path folder, Fleet fleet, LocalDate first, LocalDate last)
      throws SQLException, IOException {
    var lines = new ArrayList<String>();
    for (var day = first; !day.isAfter(last); day = day.plusDays(1)) {
      var ofDay = new LinkedHashMap<UUID, String>();
      for (var report : fleet.reports(day).toList()) {
        var node = node(report);
        ofDay.put(node, day + "," + node + "," + line(report));
      }
      lines.addAll(ofDay.values());
    }
    var file = Files.write(folder.resolve("reports.csv"), lines);
    return Relation.of(connection, TABLE.formatted(DuckDb.quoteLiteral(file))).materialized();
  }

  /** As the collector names it: by its id, or by a digest of the message. */
  private static UUID node(Report report) {
    var installation = report.node().of();
    return installation.hasIds() && installation.product().hasNodes()
        ? new SyntheticIds(report).of(report.node().number())
        : UUID.nameUUIDFromBytes(
            (report.node().seed() + " " + report.day() + " " + report.uptime()).getBytes(UTF_8));
  }

  private static String line(Report report) {
    var installation = report.node().of();
    var ids = new SyntheticIds(report);
    var members =
        installation.hasIds()
            ? IntStream.range(0, installation.size())
                .mapToObj(member -> ids.of(member).toString())
                .collect(Collectors.joining(" "))
            : "";
    var release = installation.release(report.day(), report.node().number());
    return "%d,%s,%d,%s"
        .formatted(
            report.uptime(),
            installation.releases().get(release).version(),
            installation.size(),
            members);
  }
}
