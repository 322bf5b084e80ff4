package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.Unit;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Divides some nodes by one field at a time, and shows no small group. */
public final class Divisions {

  private static final int MOST_WORDS = 12;
  private static final int MOST_COMPONENTS = 30;

  /**
   * One chart for both: a node in Kubernetes is also in a container, so a reader could subtract one
   * chart from the other.
   */
  private static final String SURROUNDINGS =
      "CASE WHEN \"environment.isKubernetes\" THEN 'in Kubernetes'"
          + " WHEN \"environment.isContainer\" THEN 'in another container'"
          + " WHEN NOT \"environment.isContainer\" THEN 'not in a container' END";

  /** How to divide by one field. {@link #of} counts many of them while it reads the nodes once. */
  public sealed interface Plan {

    /** What is counted, as SQL. */
    String value();
  }

  private record Words(Division empty, String value, UnaryOperator<String> naming)
      implements Plan {}

  private record Sizes(SchemaField field, String value, Unit unit) implements Plan {}

  private record Components(SchemaField field, Predicate<String> isNamed) implements Plan {
    @Override
    public String value() {
      return "0";
    }
  }

  private final Relation nodes;
  private final int minGroup;
  private final Headings headings;

  /** The fields and sections in which a node has lost a value. */
  private final Set<String> dropped = new HashSet<>();

  /** Divides nodes that have the columns for a {@link Headcount}. */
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

  public Plan surroundings() {
    return new Words(
        new Division(
            Division.SURROUNDINGS,
            "Container",
            "Where the server runs. Another container is one outside Kubernetes.",
            List.of()),
        SURROUNDINGS,
        UnaryOperator.identity());
  }

  /** Divides by a flag or a word, which may be shown as another. */
  public Plan words(SchemaField field, UnaryOperator<String> naming) {
    var value = "CAST(" + DuckDb.quoteIdentifier(field.column()) + " AS VARCHAR)";
    var shown =
        isDropped(field)
            .map(
                sql ->
                    "coalesce(%s, CASE WHEN %s THEN '%s' END)"
                        .formatted(value, sql, Division.UNKNOWN))
            .orElse(value);
    return new Words(
        division(field, List.of()),
        shown,
        word -> word.equals(Division.UNKNOWN) ? word : naming.apply(word));
  }

  /** Divides by a release, which means something only with the name in another column. */
  public Plan releases(SchemaField field, String name) {
    var value =
        "(%s || ' ' || %s)"
            .formatted(DuckDb.quoteIdentifier(name), DuckDb.quoteIdentifier(field.column()));
    return new Words(division(field, List.of()), value, UnaryOperator.identity());
  }

  /** Divides by a number of each node, which is given as SQL, in steps. */
  public Plan sizes(SchemaField field, String number, Unit unit) {
    return new Sizes(field, "(%s)::BIGINT".formatted(number), unit);
  }

  /** Compares each component that may be named with all nodes that lack it. */
  public Plan components(SchemaField field, Predicate<String> isNamed) {
    return new Components(field, isNamed);
  }

  /** The divisions, in the order of their plans. */
  public List<Division> of(List<Plan> plans) throws SQLException {
    var divisions = new HashMap<Plan, Division>();
    // Numbers are counted apart from words, since they are much faster.
    for (var alike : plans.stream().collect(groupingBy(Plan::getClass)).values()) {
      var values = alike.stream().map(Plan::value).toList();
      var histograms =
          alike.get(0) instanceof Sizes
              ? Histograms.ofSteps(nodes, values)
              : Histograms.of(nodes, values);
      for (var at = 0; at < alike.size(); at++) {
        var absent =
            requireNonNullElse(histograms.get(at).remove(Histograms.MISSING), Headcount.NONE);
        divisions.put(alike.get(at), divide(alike.get(at), histograms.get(at), absent));
      }
    }
    return plans.stream().map(plan -> requireNonNull(divisions.get(plan))).toList();
  }

  private Division divide(Plan plan, Map<String, Headcount> values, Headcount absent)
      throws SQLException {
    if (plan instanceof Words words) {
      return byWords(words, values, absent);
    }
    return plan instanceof Sizes sizes
        ? bySteps(sizes, values, absent)
        : byComponents((Components) plan);
  }

  /** A condition for the nodes that have lost the value of a field; empty if none has. */
  private Optional<String> isDropped(SchemaField field) {
    return field.lossMarks().stream()
        .filter(dropped::contains)
        .map(DuckDb::quoteLiteral)
        .reduce((one, other) -> one + ", " + other)
        .map(
            keys -> "coalesce(list_has_any(%s, [%s]), false)".formatted(SchemaField.UNKNOWN, keys));
  }

  private Division byWords(Words plan, Map<String, Headcount> values, Headcount absent) {
    var conditions = new HashMap<>(Map.of(Division.ABSENT, plan.value() + " IS NULL"));
    var cells = new ArrayList<>(List.of(new Cell(Division.ABSENT, absent)));
    values.forEach(
        (text, members) -> {
          var label = plan.naming().apply(word(text));
          conditions.put(label, plan.value() + " = " + DuckDb.quoteLiteral(text));
          cells.add(new Cell(label, members));
        });
    conditions.remove(Grouping.OTHER);
    var groups =
        Grouping.of(minGroup, MOST_WORDS, cells).stream()
            .map(cell -> group(cell, conditions.getOrDefault(cell.label(), "")))
            .toList();
    return new Division(plan.empty().id(), plan.empty().title(), plan.empty().about(), groups);
  }

  private static String word(String value) {
    return switch (value) {
      case "true" -> Division.YES;
      case "false" -> Division.NO;
      default -> value;
    };
  }

  private Division bySteps(Sizes plan, Map<String, Headcount> values, Headcount absent)
      throws SQLException {
    var field = plan.field();
    var steps = new HashMap<Long, Headcount>();
    values.forEach((step, members) -> steps.put(Long.valueOf(step), members));
    var suffix =
        field.kind() == SchemaField.Kind.TIME_SPAN ? " days" : field.isNamedAsBytes() ? "B" : "";
    var shown = new ArrayList<Group>();
    for (var range : Steps.of(minGroup, steps, suffix)) {
      shown.add(
          new Group(
              range.cell().label(),
              new Figure(range.cell().nodes()),
              range.condition(plan.value()),
              Quantity.range(range.from(), range.to(), plan.unit())));
    }
    if (absent.isSmall(minGroup) || shown.isEmpty()) {
      return division(field, List.of());
    } else if (absent.count() > 0) {
      shown.addAll(withoutValue(field, "(" + plan.value() + ") IS NULL", absent));
    }
    return division(field, shown);
  }

  /** Tells unknown from absent, unless one of the two is a small group. */
  private List<Group> withoutValue(SchemaField field, String condition, Headcount all)
      throws SQLException {
    var isDropped = isDropped(field).orElse(null);
    var unknown =
        isDropped == null
            ? Headcount.NONE
            : Headcount.of(nodes.where(condition + " AND " + isDropped));
    if (!unknown.isEnough(minGroup) || !all.minus(unknown).isEnough(minGroup)) {
      return List.of(
          group(
              new Cell(unknown.count() == 0 ? Division.ABSENT : Division.UNKNOWN, all), condition));
    }
    return List.of(
        group(new Cell(Division.UNKNOWN, unknown), condition + " AND " + isDropped),
        group(new Cell(Division.ABSENT, all.minus(unknown)), condition + " AND NOT " + isDropped));
  }

  private Division byComponents(Components plan) throws SQLException {
    var all = Headcount.of(nodes);
    var ids =
        nodes.derive("SELECT _slot, _share, unnest(map_keys(components)) AS id FROM " + nodes);
    return division(
        plan.field(),
        Records.of(Cell.class, ids, "id, " + Headcount.sql("1"), "GROUP BY 1 ORDER BY 2 DESC, 1")
            .stream()
            .filter(cell -> plan.isNamed().test(cell.label()))
            .filter(
                cell ->
                    cell.members().isEnough(minGroup)
                        && !all.minus(cell.members()).isSmall(minGroup))
            .limit(MOST_COMPONENTS)
            .map(cell -> group(cell, ""))
            .toList());
  }

  private Division division(SchemaField field, List<Group> groups) {
    return new Division(field.column(), headings.of(field), field.about(), List.copyOf(groups));
  }

  private static Group group(Cell cell, String condition) {
    return new Group(cell.label(), new Figure(cell.nodes()), condition);
  }
}
