package dev.usagetelemetry.collector.figures;

import static java.util.stream.Collectors.toSet;

import dev.usagetelemetry.collector.figures.chart.ChartExport;
import dev.usagetelemetry.collector.figures.chart.Table;
import dev.usagetelemetry.collector.figures.deprecations.DeprecationExport;
import dev.usagetelemetry.collector.figures.exposure.ExposureExport;
import dev.usagetelemetry.collector.figures.fields.FieldExport;
import dev.usagetelemetry.collector.figures.inventory.InventoryExport;
import dev.usagetelemetry.collector.figures.use.UseExport;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A part of the figures that takes long to compute. A query leaves out the parts that none of its
 * tables is made from.
 */
public enum Detail {
  BARS,
  CHANGES,
  DEPRECATIONS,
  FIELD_TRENDS,
  RISKS,
  USES;

  /** Returns the tables that need this part. */
  private List<Table> tables() {
    return switch (this) {
      case BARS ->
          List.of(ChartExport.GROUPS, FieldExport.CROSSES, FieldExport.TOTALS, Exports.CHANGES);
      case CHANGES -> List.of(Exports.CHANGES);
      case DEPRECATIONS -> DeprecationExport.TABLES;
      case FIELD_TRENDS -> List.of();
      case RISKS ->
          List.of(
              ChartExport.HEADLINES,
              ExposureExport.EXPOSURE,
              ExposureExport.ADVISORIES,
              InventoryExport.FLEET_ANSWERS);
      case USES -> List.of(UseExport.USES, ChartExport.TRENDS);
    };
  }

  /** Returns the parts that some of the tables of {@link Exports} are made from. */
  public static Set<Detail> of(Predicate<Table> isRead) {
    return Stream.of(values())
        .filter(detail -> detail.tables().stream().anyMatch(isRead))
        .collect(toSet());
  }
}
