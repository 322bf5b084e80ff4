package dev.usagetelemetry.collector.page;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.figures.services.Services.Part;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The data from which {@code services.js} writes the services' CSV file. Many services run the same
 * versions, so each combination is stored only once.
 *
 * @param rows in the order of the page's table
 */
record ServicesCsvData(List<Stack> stacks, List<Row> rows) {

  /**
   * The CSV cells about one combination of versions.
   *
   * @param checked names the software that was checked against advisories; empty if no advisory was
   *     found
   */
  record Stack(
      String product,
      String components,
      String java,
      String support,
      String advisories,
      String checked) {}

  /** One row of the CSV file. {@code stack} is an index into {@link #stacks}. */
  record Row(String service, int stack, String lastDay) {}

  static ServicesCsvData of(List<ServiceRow> tableRows) {
    var indexes = new LinkedHashMap<Stack, Integer>();
    var rows = new ArrayList<Row>();
    for (var row : tableRows) {
      rows.add(
          new Row(
              requireNonNullElse(row.service(), "(no label)"),
              indexes.computeIfAbsent(stack(row), added -> indexes.size()),
              row.stack().lastDay().toString()));
    }
    return new ServicesCsvData(List.copyOf(indexes.keySet()), rows);
  }

  private static Stack stack(ServiceRow row) {
    var versions = row.stack();
    return new Stack(
        nameAndVersion(versions.product(), ""),
        versions.components().stream()
            .map(component -> nameAndVersion(component, "(version unknown)"))
            .collect(joining(", ")),
        requireNonNullElse(versions.java().version(), "unknown"),
        text(row.support()),
        text(row.advisories()),
        row.findings().isEmpty() ? "" : row.checked());
  }

  private static String nameAndVersion(Part part, String ifUnknown) {
    return (part.name() + " " + requireNonNullElse(part.version(), ifUnknown)).strip();
  }

  private static String text(ServiceRow.Cell cell) {
    return (cell.verdict() + " " + cell.detail()).strip();
  }
}
