package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.Unit;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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

  private final Connection connection;
  private final int least;
  private final Headings headings;

  public Divisions(Connection connection, int least, Headings headings) {
    this.headings = headings;
    this.connection = connection;
    this.least = least;
  }

  public Division surroundings() throws SQLException {
    return new Division(
        Division.SURROUNDINGS,
        "Container",
        "Where the server runs.",
        words(SURROUNDINGS, UnaryOperator.identity()));
  }

  /** Divides by a flag or a word, which may be shown as another. */
  public Division words(SchemaField field, UnaryOperator<String> told) throws SQLException {
    var value = "CAST(" + DuckDb.quoteIdentifier(field.column()) + " AS VARCHAR)";
    return new Division(field.column(), headings.of(field), field.about(), words(value, told));
  }

  /** Divides by a release, which means something only with the name in another column. */
  public Division releases(SchemaField field, String name) throws SQLException {
    var value =
        "(%s || ' ' || %s)"
            .formatted(DuckDb.quoteIdentifier(name), DuckDb.quoteIdentifier(field.column()));
    return new Division(
        field.column(), headings.of(field), field.about(), words(value, UnaryOperator.identity()));
  }

  private List<Group> words(String value, UnaryOperator<String> told) throws SQLException {
    Map<String, String> conditions = new LinkedHashMap<>();
    var cells = new ArrayList<Cell>();
    for (var row : Rows.of(connection, "SELECT " + value + ", count(*) FROM day GROUP BY 1")) {
      var text = row.get(0);
      var label = text == null ? Division.ABSENT : told.apply(word(text));
      conditions.put(
          label, text == null ? value + " IS NULL" : value + " = " + DuckDb.quoteLiteral(text));
      cells.add(new Cell(label, Rows.number(row.get(1))));
    }
    return Grouping.of(least, MOST_WORDS, cells).stream()
        .map(
            cell -> new Group(cell, isOther(cell) ? "" : conditions.getOrDefault(cell.label(), "")))
        .toList();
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
    var row = Rows.of(connection, "SELECT count(*)" + histograms + " FROM day").get(0);
    var divisions = new HashMap<SchemaField, Division>();
    for (var at = 0; at < sizes.size(); at++) {
      var size = sizes.get(at);
      divisions.put(
          size.field(), steps(size, Steps.counts(row.get(at + 1)), Rows.number(row.get(0))));
    }
    return divisions;
  }

  private Division steps(Size size, Map<Long, Long> counts, long nodes) {
    var field = size.field();
    var value = size.value();
    var suffix =
        field.kind() == SchemaField.Kind.TIME_SPAN ? " days" : field.isNamedAsBytes() ? "B" : "";
    var told = new ArrayList<Group>();
    for (var range : Steps.of(least, counts, suffix)) {
      told.add(
          new Group(
              range.cell(),
              range.condition(value),
              Quantity.range(range.from(), range.to(), size.unit())));
    }
    var inSteps = counts.values().stream().mapToLong(Long::longValue).sum();
    var absent = nodes - inSteps;
    if ((absent > 0 && absent < least) || (inSteps > 0 && told.isEmpty())) {
      told.clear();
      told.add(new Group(new Cell(Grouping.OTHER, absent + inSteps), ""));
    } else if (absent > 0) {
      told.add(new Group(new Cell(Division.ABSENT, absent), "(" + value + ") IS NULL"));
    }
    return new Division(field.column(), headings.of(field), field.about(), List.copyOf(told));
  }

  /** Compares each component with all nodes that lack it, since a node may have several. */
  public Division components(SchemaField field, long nodes) throws SQLException {
    var told = new ArrayList<Group>();
    for (var row :
        Rows.of(
            connection,
            "SELECT id, count(*) FROM (SELECT unnest(map_keys(components)) AS id FROM day)"
                + " GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 30")) {
      var with = Rows.number(row.get(1));
      var without = nodes - with;
      if (with >= least && (without == 0 || without >= least)) {
        told.add(new Group(new Cell(String.valueOf(row.get(0)), with), ""));
      }
    }
    return new Division(field.column(), headings.of(field), field.about(), List.copyOf(told));
  }
}
