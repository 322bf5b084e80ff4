package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Division;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keeps a chart that leaves out some nodes from saying "all" or "none" of what is not so for them.
 */
public final class Unanimity {

  private static final String SQL =
      """
      SELECT %1$s FROM %3$s GROUP BY 1 HAVING min(%2$s) = max(%2$s)
      """;

  private Unanimity() {}

  /**
   * Whether all that the charted nodes have in common also holds for everybody who reports that
   * field.
   */
  public static boolean holds(NodesOfDay charted, NodesOfDay everybody, List<Division> divisions)
      throws SQLException {
    var conditions = new ArrayList<String>();
    for (var division : divisions) {
      var told =
          division.groups().stream()
              .filter(group -> !Set.of(Division.ABSENT, Division.UNKNOWN).contains(group.value()))
              .toList();
      if (division.id().equals("components")) {
        told.forEach(
            group ->
                conditions.add(
                    "coalesce(map_contains(components, %s), false)"
                        .formatted(DuckDb.quoteLiteral(group.value()))));
      } else if (told.size() == 1 && !told.get(0).condition().isEmpty()) {
        conditions.add(told.get(0).condition());
      }
    }
    return agreed(charted, conditions) == agreed(everybody, conditions);
  }

  private static long agreed(NodesOfDay nodes, List<String> conditions) throws SQLException {
    var agreed = 0L;
    for (var batch : FieldRows.ofExpressions(nodes.messages(), "day", conditions)) {
      agreed += batch.derive(SQL.formatted(FieldRows.PLACE, FieldRows.VALUE, batch)).count();
    }
    return agreed;
  }
}
