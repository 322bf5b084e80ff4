package dev.usagetelemetry.it.fault;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** How many faults of each family were tried and have passed, as a table in Markdown. */
record FaultCounts(List<Row> rows) {

  private static final String HEAD =
      """
      | what goes wrong | for example | tried | passed |
      |---|---|---|---|
      """;

  record Row(String title, String examples, int tried, int passed) {

    private static Row parse(String line) {
      var cells = line.split(" ?\\| ?", -1);
      return new Row(cells[1], cells[2], Integer.parseInt(cells[3]), Integer.parseInt(cells[4]));
    }

    private String markdown() {
      return "| %s | %s | %s | %s |\n".formatted(title, examples, tried, passed);
    }
  }

  /** Reads what {@link #markdown} wrote, without its head and its sum. */
  static FaultCounts parse(String markdown) {
    var lines = markdown.lines().toList();
    return new FaultCounts(lines.subList(2, lines.size() - 1).stream().map(Row::parse).toList());
  }

  /** These rows, with newer results in place of the older ones. */
  FaultCounts updatedBy(FaultCounts newer) {
    var byTitle = new LinkedHashMap<String, Row>();
    Stream.concat(rows.stream(), newer.rows.stream()).forEach(row -> byTitle.put(row.title, row));
    return new FaultCounts(List.copyOf(byTitle.values()));
  }

  String markdown() {
    var tried = rows.stream().mapToInt(Row::tried).sum();
    var passed = rows.stream().mapToInt(Row::passed).sum();
    var sum = new Row("**all**", "", tried, passed);
    return rows.stream().map(Row::markdown).collect(joining("", HEAD, sum.markdown()));
  }
}
