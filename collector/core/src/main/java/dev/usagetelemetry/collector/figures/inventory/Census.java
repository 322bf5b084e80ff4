package dev.usagetelemetry.collector.figures.inventory;

import static dev.usagetelemetry.collector.figures.inventory.Inventory.UNKNOWN;
import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.exposure.Risk;
import dev.usagetelemetry.collector.figures.fields.DayFields;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    Map<Inventory.Question, Risk> withComponents) {

  private static final String JAVA = "environment.javaVersion";
  private static final String INSECURE = "configuration.insecure";

  /** Only fake messages differ in more ways. */
  private static final int MOST_COMBINATIONS = 5_000;

  /**
   * Nodes that are alike.
   *
   * @param insecure null if it is unknown
   * @param components with its libraries
   */
  record Alike(
      String version,
      String java,
      @Nullable Boolean insecure,
      List<RunningVersion> components,
      Figure nodes) {}

  private record Combination(
      @Nullable String version,
      @Nullable String java,
      @Nullable String insecure,
      Components components,
      long nodes) {}

  /**
   * For a page that others read. Its lists have no figure but those of the product's charts, so a
   * reader who subtracts one from the other learns nothing.
   *
   * @param shown the divisions of the bar charts, the versions first
   */
  public static Census ofCharts(
      Product product,
      LocalDate day,
      List<Division> shown,
      Map<Inventory.Question, Risk> withComponents) {
    var versions =
        shown.get(0).groups().stream()
            .map(group -> new Alike(known(group.value()), UNKNOWN, null, List.of(), group.nodes()))
            .toList();
    var java = versions;
    var security = versions;
    for (var division : shown) {
      var groups = division.groups().stream();
      if (division.id().equals(JAVA)) {
        java =
            groups
                .map(each -> new Alike(UNKNOWN, known(each.value()), null, List.of(), each.nodes()))
                .toList();
      } else if (division.id().equals(INSECURE)) {
        security =
            groups
                .map(
                    each ->
                        new Alike(UNKNOWN, UNKNOWN, flag(each.value()), List.of(), each.nodes()))
                .toList();
      }
    }
    return new Census(product, day, versions, java, security, withComponents);
  }

  private static String known(String value) {
    return value.equals(Division.ABSENT) ? UNKNOWN : value;
  }

  private static @Nullable Boolean flag(@Nullable Object value) {
    return switch (String.valueOf(value)) {
      case Division.YES, "true" -> Boolean.TRUE;
      case Division.NO, "false" -> Boolean.FALSE;
      default -> null;
    };
  }

  /** For the owner of the fleet, from whom nothing is hidden. */
  public static Census ofMessages(
      Product product,
      LocalDate day,
      Relation nodes,
      PublicationPolicy policy,
      Map<Inventory.Question, Risk> withComponents)
      throws SQLException {
    var all = new ArrayList<Alike>();
    var rest = nodes.count();
    var clauses = "GROUP BY ALL ORDER BY 6 DESC, 1, 2, 3, 4, 5 LIMIT " + MOST_COMBINATIONS;
    for (var row :
        Records.of(Combination.class, nodes, columns(product, nodes) + ", count(*)", clauses)) {
      var count = row.nodes();
      rest -= count;
      all.add(
          new Alike(
              row.version() == null ? UNKNOWN : policy.shownVersion(product.id(), row.version()),
              row.java() == null ? UNKNOWN : DayFields.plausible(row.java()),
              flag(row.insecure()),
              row.components().all(),
              requireNonNull(policy.threshold().count(count))));
    }
    var others = policy.threshold().nonZeroCount(rest);
    if (others != null) {
      all.add(new Alike(Grouping.OTHER, UNKNOWN, null, List.of(), others));
    }
    return new Census(product, day, all, all, all, withComponents);
  }

  private static String columns(Product product, Relation nodes) throws SQLException {
    var present = nodes.columns();
    var columns = new ArrayList<>(List.of("version"));
    for (var column : List.of(JAVA, INSECURE)) {
      columns.add(present.contains(column) ? DuckDb.quoteIdentifier(column) : "NULL::VARCHAR");
    }
    columns.add(Components.columns(product, nodes));
    return String.join(", ", columns);
  }
}
