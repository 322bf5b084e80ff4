package dev.usagetelemetry.collector.figures;

import static java.util.stream.Collectors.toSet;

import dev.usagetelemetry.collector.figures.chart.Table;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A part of the figures that takes long to compute. A query leaves out the parts that none of its
 * tables is made from.
 */
public enum Detail {
  BARS("groups crosses changes totals fleet_answers fleet_java"),
  CHANGES("changes"),
  DEPRECATIONS("deprecations deprecation_periods"),
  FIELD_TRENDS(""),
  RISKS("headlines exposure advisories fleet_answers"),
  USES("uses trends");

  /** The names of the tables that need this part, with spaces between them. */
  private final String tables;

  Detail(String tables) {
    this.tables = tables;
  }

  /** Returns the parts that some of the tables of {@link Exports} are made from. */
  public static Set<Detail> of(Predicate<Table> isRead) {
    var read = Exports.TABLES.stream().filter(isRead).map(Table::name).toList();
    return Stream.of(values())
        .filter(detail -> Stream.of(detail.tables.split(" ")).anyMatch(read::contains))
        .collect(toSet());
  }
}
