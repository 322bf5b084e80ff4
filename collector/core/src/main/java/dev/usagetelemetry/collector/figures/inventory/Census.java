package dev.usagetelemetry.collector.figures.inventory;

import static dev.usagetelemetry.collector.figures.inventory.Inventory.UNKNOWN;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.fields.DayFields;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.logic.Ternary;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.CountRange;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Survey;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The active nodes of one product, as the input of the {@link Inventory}. Each of the first three
 * lists contains every node once, grouped at least by the property in its name.
 *
 * @param replaced the week's other nodes with stored keys. They are taken for replaced, but may
 *     still run
 * @param withComponents the counts for the risks that also depend on components, which the lists
 *     cannot give
 */
public record Census(
    Product product,
    LocalDate day,
    Figure nodes,
    List<Alike> byVersion,
    List<Alike> byJava,
    List<Alike> bySecurity,
    List<Alike> replaced,
    Map<Inventory.Question, Survey> withComponents,
    Completeness completeness) {

  private static final String JAVA = "environment.javaVersion";
  private static final String INSECURE = "configuration.insecure";

  /**
   * The largest number of combinations of versions and settings to read. Only fake messages produce
   * more.
   */
  private static final int MAX_COMBINATIONS = 5_000;

  /**
   * A group of nodes with the same version, Java version, security and components.
   *
   * @param components the components and libraries
   * @param mayBeOutdated whether these nodes may have sent later messages that cannot be read
   * @param isHidden whether this is a small group, whose {@code nodes} is only a placeholder and
   *     which no table may list
   */
  record Alike(
      String version,
      String java,
      Ternary insecure,
      List<RunningVersion> components,
      boolean mayBeOutdated,
      boolean isHidden,
      Figure nodes,
      CountRange range) {}

  private record Combination(
      @Nullable String version,
      @Nullable String java,
      @Nullable String insecure,
      Components components,
      long nodes) {}

  /**
   * Counts the given nodes for which {@code question} is true, false or unknown. False becomes
   * unknown for nodes that may have sent later, unreadable messages.
   */
  Survey survey(List<Alike> some, Function<Alike, Ternary> question) {
    var parts = new ArrayList<Survey>();
    for (var alike : some) {
      var answer = question.apply(alike);
      parts.add(
          Survey.unanimous(
              alike.mayBeOutdated() ? answer.or(Ternary.UNKNOWN) : answer, alike.nodes()));
    }
    return Survey.sum(parts, completeness);
  }

  /**
   * Returns a count of a risk, whose zero is unknown if a version has it only on replaced servers.
   */
  Survey besideReplaced(Survey active, Function<Alike, Ternary> hasRisk) {
    Function<List<Alike>, Set<String>> versions =
        nodes ->
            nodes.stream()
                .filter(each -> hasRisk.apply(each) == Ternary.YES)
                .map(Alike::version)
                .collect(toSet());
    return active.besideReplaced(versions.apply(byVersion), versions.apply(replaced));
  }

  /**
   * Builds a public page's census from the product's published charts, so that subtracting one from
   * the other reveals nothing.
   *
   * @param shown the groups of the bar charts, beginning with the versions
   */
  public static Census ofCharts(
      Reporters reporters,
      LocalDate day,
      Products products,
      List<Division> shown,
      Map<Inventory.Question, Survey> withComponents)
      throws SQLException {
    var versions = bars(reporters, shown.getFirst());
    var byField = new HashMap<String, List<Alike>>();
    shown.stream()
        .filter(division -> division.id().equals(JAVA) || division.id().equals(INSECURE))
        .forEach(division -> byField.put(division.id(), bars(reporters, division)));
    return new Census(
        reporters.product(),
        day,
        shown.getFirst().nodes().total(),
        versions,
        byField.getOrDefault(JAVA, versions),
        byField.getOrDefault(INSECURE, versions),
        replaced(reporters, products),
        withComponents,
        reporters.completeness());
  }

  private static List<Alike> bars(Reporters reporters, Division division) {
    var bars = new ArrayList<Alike>();
    for (var bar : division.groups()) {
      UnaryOperator<String> value =
          field -> division.id().equals(field) ? known(bar.value()) : UNKNOWN;
      var nodes = division.nodes().count(bar.value());
      bars.add(
          new Alike(
              value.apply("version"),
              value.apply(JAVA),
              flag(value.apply(INSECURE)),
              List.of(),
              // A chart does not say which nodes have reported since an unreadable day, so any
              // node's data may be outdated.
              reporters.lastGap().isPresent(),
              nodes == null,
              requireNonNullElse(nodes, reporters.threshold().limit()),
              division.nodes().range(bar.value())));
    }
    return bars;
  }

  private static String known(String value) {
    return value.equals(Division.ABSENT) ? UNKNOWN : value;
  }

  private static Ternary flag(@Nullable Object value) {
    return switch (String.valueOf(value)) {
      case Division.YES, "true" -> Ternary.YES;
      case Division.NO, "false" -> Ternary.NO;
      default -> Ternary.UNKNOWN;
    };
  }

  /**
   * Builds the census from the messages themselves, which is allowed only if nothing is hidden
   * ({@code --min-group 1}).
   */
  public static Census ofMessages(
      Reporters reporters,
      LocalDate day,
      Products products,
      Map<Inventory.Question, Survey> withComponents)
      throws SQLException {
    var policy = reporters.policy();
    var nodes = reporters.active().nodes();
    var rows = combinations(reporters, nodes);
    var all = new ArrayList<>(alike(reporters, products, rows));
    var listed = rows.stream().mapToLong(Combination::nodes).sum();
    var others = policy.threshold().nonZeroCount(nodes.count() - listed);
    if (others != null) {
      var range = CountRange.exact(others);
      all.add(
          new Alike(
              Grouping.OTHER, UNKNOWN, Ternary.UNKNOWN, List.of(), false, false, others, range));
    }
    var total = policy.threshold().total(all.stream().map(Alike::nodes).toList());
    return new Census(
        reporters.product(),
        day,
        total,
        all,
        all,
        all,
        replaced(reporters, products),
        withComponents,
        reporters.completeness());
  }

  private static List<Alike> replaced(Reporters reporters, Products products) throws SQLException {
    return alike(reporters, products, combinations(reporters, reporters.active().replaced()));
  }

  private static List<Combination> combinations(Reporters reporters, Relation nodes)
      throws SQLException {
    var clauses = "GROUP BY ALL ORDER BY 6 DESC, 1, 2, 3, 4, 5 LIMIT " + MAX_COMBINATIONS;
    return Records.of(Combination.class, nodes, columns(reporters, nodes) + ", count(*)", clauses);
  }

  private static List<Alike> alike(Reporters reporters, Products products, List<Combination> rows) {
    var id = reporters.product().id();
    var policy = reporters.policy();
    var all = new ArrayList<Alike>();
    for (var row : rows) {
      var shown = policy.threshold().count(row.nodes());
      var count = requireNonNullElse(shown, policy.threshold().limit());
      var components = row.components().all(id, products);
      all.add(
          new Alike(
              row.version() == null ? UNKNOWN : policy.shownVersion(id, row.version()),
              row.java() == null ? UNKNOWN : DayFields.plausible(row.java()),
              flag(row.insecure()),
              components,
              components.contains(RunningVersion.UNREADABLE),
              shown == null,
              count,
              CountRange.exact(count)));
    }
    return all;
  }

  private static String columns(Reporters reporters, Relation nodes) throws SQLException {
    var present = nodes.columns();
    var columns = new ArrayList<>(List.of("version"));
    for (var column : List.of(JAVA, INSECURE)) {
      columns.add(present.contains(column) ? DuckDb.quoteIdentifier(column) : "NULL::VARCHAR");
    }
    columns.add(Components.columns(reporters.product(), nodes, reporters.lastGap()));
    return String.join(", ", columns);
  }
}
