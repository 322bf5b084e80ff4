package dev.usagetelemetry.collector.figures.inventory;

import static dev.usagetelemetry.collector.figures.inventory.Inventory.UNKNOWN;
import static java.util.Objects.requireNonNull;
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
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Survey;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The active nodes of one product, as the input of the {@link Inventory}. It hides no small group,
 * so it exists only with {@code --min-group 1}.
 *
 * @param replaced the week's other nodes with stored keys. They are taken for replaced, but may
 *     still run
 * @param withComponents the counts for the risks that also depend on components, which {@code
 *     active} cannot give
 */
public record Census(
    Product product,
    LocalDate day,
    Figure nodes,
    List<Alike> active,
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
   */
  record Alike(
      String version,
      String java,
      Ternary insecure,
      List<RunningVersion> components,
      boolean mayBeOutdated,
      Figure nodes) {}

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
   * Returns a count of a risk, whose zero is unknown if a version and its Java have it only on
   * replaced servers.
   */
  Survey besideReplaced(Survey counted, Function<Alike, Ternary> hasRisk) {
    Function<List<Alike>, Set<List<String>>> versions =
        nodes ->
            nodes.stream()
                .filter(each -> hasRisk.apply(each) == Ternary.YES)
                .map(each -> List.of(each.version(), each.java()))
                .collect(toSet());
    return counted.besideReplaced(versions.apply(active), versions.apply(replaced));
  }

  public static Census of(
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
      all.add(new Alike(Grouping.OTHER, UNKNOWN, Ternary.UNKNOWN, List.of(), false, others));
    }
    var total = policy.threshold().total(all.stream().map(Alike::nodes).toList());
    var replaced =
        alike(reporters, products, combinations(reporters, reporters.active().replaced()));
    return new Census(
        reporters.product(), day, total, all, replaced, withComponents, reporters.completeness());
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

      var components = row.components().all(id, products);
      all.add(
          new Alike(
              row.version() == null ? UNKNOWN : policy.shownVersion(id, row.version()),
              row.java() == null ? UNKNOWN : DayFields.plausible(row.java()),
              flag(row.insecure()),
              components,
              components.contains(RunningVersion.UNREADABLE),
              requireNonNull(policy.threshold().count(row.nodes()))));
    }
    return all;
  }

  private static Ternary flag(@Nullable String value) {
    return switch (String.valueOf(value)) {
      case "true" -> Ternary.YES;
      case "false" -> Ternary.NO;
      default -> Ternary.UNKNOWN;
    };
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
