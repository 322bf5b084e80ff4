package dev.usagetelemetry.collector.suppression;

import java.util.List;
import java.util.Set;

/**
 * How a field divides the nodes of the active installations.
 *
 * @param groups the ones to show, including "other"
 */
public record Division(String id, String title, String about, List<Group> groups) {

  /** The label of the nodes that do not have the field. */
  public static final String ABSENT = "absent";

  /** The label of the nodes whose value was dropped, since no schema lists it. */
  public static final String UNKNOWN = "unknown";

  /** The values of a flag. Like all values, they are part of figures.json. */
  public static final String YES = "yes";

  public static final String NO = "no";

  /** The id of the one that combines two fields. */
  public static final String SURROUNDINGS = "environment.container";

  /**
   * A group of nodes.
   *
   * @param value what they have in common, for programs; it stays as it was released
   * @param condition in SQL, which its nodes meet; empty for the rest
   * @param label the value for people
   */
  public record Group(String value, Figure nodes, String condition, String label) {

    public Group(String value, Figure nodes, String condition) {
      this(value, nodes, condition, value);
    }
  }

  /** Whether it shows a group for a value, and not only "absent", "unknown" and "other". */
  public boolean isInformative() {
    return groups.stream()
        .map(Group::value)
        .anyMatch(
            label ->
                !label.equals(ABSENT) && !label.equals(UNKNOWN) && !label.equals(Grouping.OTHER));
  }

  /** The columns that its conditions need. */
  public Set<String> columns() {
    return id.equals(SURROUNDINGS)
        ? Set.of("environment.isContainer", "environment.isKubernetes")
        : Set.of(id);
  }

  /** The number of a node's group, as SQL: from 1, or 0 if it meets no condition. */
  public String groupNumber() {
    var sql = new StringBuilder("CASE WHEN false THEN 0");
    for (var group = 0; group < groups.size(); group++) {
      if (!groups.get(group).condition().isEmpty()) {
        sql.append(" WHEN ").append(groups.get(group).condition());
        sql.append(" THEN ").append(group + 1);
      }
    }
    return sql + " ELSE 0 END::BIGINT";
  }

  /** The place of the group that has a {@link #groupNumber}. */
  public int placeOf(int groupNumber) {
    return groupNumber > 0
        ? groupNumber - 1
        : groups.stream().map(Group::condition).toList().indexOf("");
  }

  /** Whether each node is in one group. If not, no group has a condition. */
  public boolean hasEachNodeOnce() {
    return !id.equals("components")
        && groups.stream().filter(group -> group.condition().isEmpty()).count() <= 1;
  }
}
