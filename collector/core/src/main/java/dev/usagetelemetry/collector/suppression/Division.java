package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.schema.SchemaField;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a field divides the nodes of the active installations.
 *
 * @param groups the bars to show, including "other", which may have no number
 * @param nodes the numbers of the groups
 */
public record Division(String id, String title, String about, List<Group> groups, Breakdown nodes) {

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
  public record Group(String value, String condition, String label) {

    public Group(String value, String condition) {
      this(value, condition, value);
    }
  }

  /** Returns a division of the groups that have a number, in their order, and of a hidden rest. */
  public static Division of(
      String id, String title, String about, List<Group> groups, Breakdown nodes) {
    var named =
        groups.stream()
            .filter(
                group ->
                    nodes.count(group.value()) != null
                        || (group.value().equals(Grouping.OTHER) && nodes.blurred().isPresent()));
    return new Division(id, title, about, named.toList(), nodes);
  }

  /**
   * Returns the groups whose exact size a reader can know. The blurred group and the hidden rest
   * are one such group, so whatever is counted in these groups tells nothing about the rest alone.
   */
  public Division withRestMerged() {
    var blurred = nodes.blurred().orElse(null);
    if (blurred == null) {
      return this;
    }
    var named = groups.stream().filter(group -> !group.value().equals(Grouping.OTHER)).toList();
    var isElsewhere =
        named.stream()
            .filter(group -> !group.value().equals(blurred))
            .map(group -> " OR (" + group.condition() + ")")
            .collect(Collectors.joining("", "(false", ")"));
    var merged =
        named.stream()
            .map(
                group ->
                    group.value().equals(blurred)
                        ? new Group(
                            blurred + " or other",
                            isElsewhere + " IS NOT TRUE",
                            group.label() + " or other")
                        : group);
    return new Division(id, title, about, merged.toList(), nodes);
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
    return !id.equals(SchemaField.COMPONENTS);
  }
}
