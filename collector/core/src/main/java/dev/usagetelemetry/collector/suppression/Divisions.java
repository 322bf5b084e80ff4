package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.Unit;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the nodes of a day by one field at a time, and shows no small group. */
public final class Divisions {

  private static final int MOST_WORDS = 12;

  /**
   * One chart for both: a node in Kubernetes is also in a container, so a reader could subtract one
   * chart from the other.
   */
  private static final String SURROUNDINGS =
      "CASE WHEN \"environment.isKubernetes\" THEN 'in Kubernetes'"
          + " WHEN \"environment.isContainer\" THEN 'in another container'"
          + " WHEN NOT \"environment.isContainer\" THEN 'not in a container' END";

  private final Relation nodes;
  private final int minGroup;
  private final Headings headings;

  /** The fields and sections in which a node has lost a value. */
  private final Set<String> dropped = new HashSet<>();

  public Divisions(Relation nodes, Threshold threshold, Headings headings) throws SQLException {
    if (nodes.columns().contains(SchemaField.UNKNOWN)) {
      nodes
          .select("DISTINCT unnest(" + SchemaField.UNKNOWN + ")", "")
          .forEach(row -> dropped.add(String.valueOf(row.get(0))));
    }
    this.headings = headings;
    this.nodes = nodes;
    this.minGroup = threshold.minGroup();
  }

  public Division surroundings() throws SQLException {
    return new Division(
        Division.SURROUNDINGS,
        "Container",
        "Where the server runs.",
        words(SURROUNDINGS, UnaryOperator.identity()));
  }

  /** Divides by a flag or a word, which may be shown as another. */
  public Division words(SchemaField field, UnaryOperator<String> naming) throws SQLException {
    var value = "CAST(" + DuckDb.quoteIdentifier(field.column()) + " AS VARCHAR)";
    var shown =
        isDropped(field)
            .map(
                sql ->
                    "coalesce(%s, CASE WHEN %s THEN '%s' END)"
                        .formatted(value, sql, Division.UNKNOWN))
            .orElse(value);
    return new Division(
        field.column(),
        headings.of(field),
        field.about(),
        words(shown, word -> word.equals(Division.UNKNOWN) ? word : naming.apply(word)));
  }

  /** A condition for the nodes that have lost the value of a field; empty if none has. */
  private Optional<String> isDropped(SchemaField field) {
    return Stream.of(field.sentKey(), field.sentAs().get(0))
        .distinct()
        .filter(dropped::contains)
        .map(DuckDb::quoteLiteral)
        .reduce((one, other) -> one + ", " + other)
        .map(
            keys -> "coalesce(list_has_any(%s, [%s]), false)".formatted(SchemaField.UNKNOWN, keys));
  }

  /** Divides by a release, which means something only with the name in another column. */
  public Division releases(SchemaField field, String name) throws SQLException {
    var value =
        "(%s || ' ' || %s)"
            .formatted(DuckDb.quoteIdentifier(name), DuckDb.quoteIdentifier(field.column()));
    return new Division(
        field.column(), headings.of(field), field.about(), words(value, UnaryOperator.identity()));
  }

  private List<Group> words(String value, UnaryOperator<String> naming) throws SQLException {
    Map<String, String> conditions = new LinkedHashMap<>();
    var cells = new ArrayList<Cell>();
    for (var row : nodes.select(value + ", count(*)", "GROUP BY 1")) {
      var text = row.get(0);
      var label = text == null ? Division.ABSENT : naming.apply(word(text));
      conditions.put(
          label, text == null ? value + " IS NULL" : value + " = " + DuckDb.quoteLiteral(text));
      cells.add(new Cell(label, Rows.number(row.get(1))));
    }
    return Grouping.of(minGroup, MOST_WORDS, cells).stream()
        .map(cell -> group(cell, isOther(cell) ? "" : conditions.getOrDefault(cell.label(), "")))
        .toList();
  }

  private static Group group(Cell cell, String condition) {
    return new Group(cell.label(), new Figure(cell.nodes()), condition);
  }

  private static boolean isOther(Cell cell) {
    return cell.label().equals(Grouping.OTHER);
  }

  private static String word(Object value) {
    return switch (String.valueOf(value)) {
      case "true" -> Division.YES;
      case "false" -> Division.NO;
      default -> String.valueOf(value);
    };
  }

  /**
   * A number of each node.
   *
   * @param value as SQL
   */
  public record Size(SchemaField field, String value, Unit unit) {}

  /** Divides by each of some numbers, in steps. Reads the nodes once, since there are many. */
  public Map<SchemaField, Division> sizes(List<Size> sizes) throws SQLException {
    var histograms =
        sizes.stream()
            .map(size -> ", " + Steps.histogram(size.value()))
            .collect(Collectors.joining());
    var row = nodes.aggregate("count(*)" + histograms);
    var divisions = new HashMap<SchemaField, Division>();
    for (var at = 0; at < sizes.size(); at++) {
      var size = sizes.get(at);
      divisions.put(
          size.field(), steps(size, Steps.counts(row.get(at + 1)), Rows.number(row.get(0))));
    }
    return divisions;
  }

  private Division steps(Size size, Map<Long, Long> counts, long total) throws SQLException {
    var field = size.field();
    var value = size.value();
    var suffix =
        field.kind() == SchemaField.Kind.TIME_SPAN ? " days" : field.isNamedAsBytes() ? "B" : "";
    var shown = new ArrayList<Group>();
    for (var range : Steps.of(minGroup, counts, suffix)) {
      shown.add(
          new Group(
              range.cell().label(),
              new Figure(range.cell().nodes()),
              range.condition(value),
              Quantity.range(range.from(), range.to(), size.unit())));
    }
    var inSteps = counts.values().stream().mapToLong(Long::longValue).sum();
    var absent = total - inSteps;
    if ((absent > 0 && absent < minGroup) || (inSteps > 0 && shown.isEmpty())) {
      shown.clear();
      shown.add(group(new Cell(Grouping.OTHER, absent + inSteps), ""));
    } else if (absent > 0) {
      shown.addAll(withoutValue(field, "(" + value + ") IS NULL", absent));
    }
    return new Division(field.column(), headings.of(field), field.about(), List.copyOf(shown));
  }

  /** Tells unknown from absent, unless one of the two is a small group. */
  private List<Group> withoutValue(SchemaField field, String condition, long all)
      throws SQLException {
    var isDropped = isDropped(field).orElse(null);
    var unknown = isDropped == null ? 0 : nodes.where(condition + " AND " + isDropped).count();
    if (unknown < minGroup || all - unknown < minGroup) {
      return List.of(
          group(new Cell(unknown == 0 ? Division.ABSENT : Division.UNKNOWN, all), condition));
    }
    return List.of(
        group(new Cell(Division.UNKNOWN, unknown), condition + " AND " + isDropped),
        group(new Cell(Division.ABSENT, all - unknown), condition + " AND NOT " + isDropped));
  }

  /** Compares each component with all nodes that lack it, since a node may have several. */
  public Division components(SchemaField field) throws SQLException {
    var total = nodes.count();
    var ids = nodes.derive("SELECT unnest(map_keys(components)) AS id FROM " + nodes);
    var shown = new ArrayList<Group>();
    for (var row : ids.select("id, count(*)", "GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 30")) {
      var with = Rows.number(row.get(1));
      var without = total - with;
      if (with >= minGroup && (without == 0 || without >= minGroup)) {
        shown.add(group(new Cell(String.valueOf(row.get(0)), with), ""));
      }
    }
    return new Division(field.column(), headings.of(field), field.about(), List.copyOf(shown));
  }
}
