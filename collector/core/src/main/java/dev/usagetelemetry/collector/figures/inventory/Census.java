package dev.usagetelemetry.collector.figures.inventory;

import static dev.usagetelemetry.collector.figures.inventory.Inventory.UNKNOWN;
import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.fields.DayFields;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Survey;
import dev.usagetelemetry.collector.suppression.Ternary;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The active nodes of one product, for the {@link Inventory}. Each list has each node once, and
 * tells at least what it is named after.
 *
 * @param withComponents the answers that depend on the components too, which no list can tell
 */
public record Census(
    Product product,
    LocalDate day,
    List<Alike> byVersion,
    List<Alike> byJava,
    List<Alike> bySecurity,
    Map<Inventory.Question, Survey> withComponents,
    Completeness completeness) {

  private static final String JAVA = "environment.javaVersion";
  private static final String INSECURE = "configuration.insecure";

  /** Only fake messages differ in more ways. */
  private static final int MOST_COMBINATIONS = 5_000;

  /**
   * Nodes that are alike.
   *
   * @param components with its libraries
   * @param mayBeOutdated whether these nodes may have sent later messages that cannot be read
   */
  record Alike(
      String version,
      String java,
      Ternary insecure,
      List<RunningVersion> components,
      boolean mayBeOutdated,
      Figure nodes) {

    private static Alike ofBar(
        String version, String java, Ternary insecure, boolean mayBeOutdated, Figure nodes) {
      return new Alike(version, java, insecure, List.of(), mayBeOutdated, nodes);
    }
  }

  private record Combination(
      @Nullable String version,
      @Nullable String java,
      @Nullable String insecure,
      Components components,
      long nodes) {}

  /** Asks a question of some of the nodes. An outdated message cannot vouch for a no. */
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
   * For a page that others read. Its lists have no figure but those of the product's charts, so a
   * reader who subtracts one from the other learns nothing.
   *
   * @param shown the divisions of the bar charts, the versions first
   */
  public static Census ofCharts(
      Reporters reporters,
      LocalDate day,
      List<Division> shown,
      Map<Inventory.Question, Survey> withComponents) {
    // A chart does not tell which of its nodes have reported after a gap.
    var hasGap = reporters.lastGap().isPresent();
    var versions =
        shown.get(0).groups().stream()
            .map(
                bar ->
                    Alike.ofBar(known(bar.value()), UNKNOWN, Ternary.UNKNOWN, hasGap, bar.nodes()))
            .toList();
    var java = versions;
    var security = versions;
    for (var division : shown) {
      var bars = division.groups().stream();
      if (division.id().equals(JAVA)) {
        java =
            bars.map(
                    bar ->
                        Alike.ofBar(
                            UNKNOWN, known(bar.value()), Ternary.UNKNOWN, hasGap, bar.nodes()))
                .toList();
      } else if (division.id().equals(INSECURE)) {
        security =
            bars.map(bar -> Alike.ofBar(UNKNOWN, UNKNOWN, flag(bar.value()), hasGap, bar.nodes()))
                .toList();
      }
    }
    return new Census(
        reporters.product(),
        day,
        versions,
        java,
        security,
        withComponents,
        reporters.completeness());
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

  /** For the owner of the fleet, from whom nothing is hidden. */
  public static Census ofMessages(
      Reporters reporters,
      LocalDate day,
      Products products,
      Map<Inventory.Question, Survey> withComponents)
      throws SQLException {
    var product = reporters.product();
    var policy = reporters.policy();
    var nodes = reporters.active().nodes();

    var all = new ArrayList<Alike>();
    var rest = nodes.count();
    var clauses = "GROUP BY ALL ORDER BY 6 DESC, 1, 2, 3, 4, 5 LIMIT " + MOST_COMBINATIONS;
    for (var row :
        Records.of(Combination.class, nodes, columns(reporters, nodes) + ", count(*)", clauses)) {
      var count = row.nodes();
      rest -= count;
      var components = row.components().all(product.id(), products);
      all.add(
          new Alike(
              row.version() == null ? UNKNOWN : policy.shownVersion(product.id(), row.version()),
              row.java() == null ? UNKNOWN : DayFields.plausible(row.java()),
              flag(row.insecure()),
              components,
              components.contains(RunningVersion.UNREADABLE),
              requireNonNull(policy.threshold().count(count))));
    }
    var others = policy.threshold().nonZeroCount(rest);
    if (others != null) {
      all.add(Alike.ofBar(Grouping.OTHER, UNKNOWN, Ternary.UNKNOWN, false, others));
    }
    return new Census(product, day, all, all, all, withComponents, reporters.completeness());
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
