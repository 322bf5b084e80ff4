package dev.usagetelemetry.collector.figures;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All figures that are shown, for people and for programs. Each number is a {@link Figure}.
 *
 * @param made the day they were made
 * @param threshold how many nodes a group needs to be shown
 * @param fleet all products side by side, if everything may be shown
 * @param products those with enough nodes
 * @param inventory of these products together; null if there is none
 */
public record Figures(
    LocalDate made,
    @JsonProperty("minGroup") Threshold threshold,
    @Nullable Chart fleet,
    List<ProductFigures> products,
    @Nullable Inventory inventory) {

  /**
   * The figures of a product.
   *
   * @param day of the shares: the last one that is over, or today if there is no other
   * @param nodes that reported on that day
   * @param tests of these, the ones left out of the shares, since they were seen for some hours
   * @param headlines what matters most
   * @param changes since a month before, in words
   * @param crosses of the fields that the vendor has named
   * @param uses of each feature that is counted
   * @param totals of the counts that have a chart
   * @param versions that are shown, the newest first: the order and the colors of all charts
   * @param sections the heading of each section of a message, by its key
   * @param tallies of tokens
   * @param deprecations the most used first
   * @param exposure null without advisories for the product
   */
  public record ProductFigures(
      String id,
      String name,
      LocalDate day,
      Figure nodes,
      @Nullable Figure tests,
      List<Headline> headlines,
      List<String> changes,
      List<Chart> charts,
      List<Chart> crosses,
      List<Use> uses,
      List<Total> totals,
      List<String> versions,
      Map<String, String> sections,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Tally> tallies,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DeprecatedFeature> deprecations,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Exposure exposure) {

    /** The one with this id. */
    public Optional<Chart> chart(String chartId) {
      return charts.stream().filter(chart -> chart.id().equals(chartId)).findFirst();
    }

    /** The same with other charts. */
    public ProductFigures withCharts(List<Chart> others) {
      return new ProductFigures(
          id,
          name,
          day,
          nodes,
          tests,
          headlines,
          changes,
          others,
          crosses,
          uses,
          totals,
          versions,
          sections,
          tallies,
          deprecations,
          exposure);
    }
  }

  /**
   * A tally of tokens.
   *
   * @param field its key in a message
   * @param chart the id of its chart, which is missing if too few report the tally
   * @param unused the tokens that nobody has reported; the chart has the others
   */
  public record Tally(String field, String chart, List<String> unused) {}

  /**
   * How much a feature is used. A number is null if it is hidden or unknown.
   *
   * @param among what {@code users} and {@code percent} count: "installations", or "nodes" if
   *     messages do not tell which belong together
   * @param users how many use it at all
   * @param perDay uses on the last day, over the whole fleet
   * @param perDayAtMost if coarse messages have rounded their counts down
   */
  public record Use(
      String field,
      String among,
      @Nullable Figure users,
      @Nullable Figure percent,
      @Nullable Figure perDay,
      @Nullable Figure perDayAtMost) {}

  /**
   * The sum of a count over the nodes of the last day.
   *
   * @param version of a tally by version; empty for a plain count
   * @param atMost if coarse messages have rounded their counts down
   * @param overInstallations the sum of each installation's mean: the total of things that every
   *     node of a cluster reports. Null if it is the same, hidden or unknown
   */
  public record Total(
      String field,
      String version,
      Figure overNodes,
      @Nullable Figure atMost,
      @Nullable Figure overInstallations) {}

  /**
   * A number that stands for itself.
   *
   * @param id within its product
   * @param number the lower end, if it is a range
   * @param atMost the upper end of a range
   * @param unit what follows the number, such as "%"
   * @param words what it is the number of
   */
  public record Headline(
      String id,
      Figure number,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure atMost,
      String unit,
      String words) {

    public Headline(String id, Figure number, String unit, String words) {
      this(id, number, null, unit, words);
    }

    /** What people read right after the number. */
    public String suffix() {
      return atMost == null ? unit : " to " + atMost + unit;
    }
  }

  /** How a chart is drawn. */
  public enum Kind {
    /** One line per column, over days. */
    LINE,
    /** One line per column, over the numbers in the first one. */
    CURVE,
    /** Columns on top of each other, over days. */
    STACK,
    /** A bar for each row. */
    BARS,
    /** A bar for each row, of nodes or installations that may be in several rows. */
    SHARES,
    /** A table alone. */
    TABLE
  }

  /**
   * A chart and the table behind it.
   *
   * @param id within its product
   * @param words its description for people
   * @param columns of the table
   * @param rows of the table; the first cell names the row
   * @param installations of each row that counts nodes; a number is missing if it is too small to
   *     be shown, and the list if none can be
   * @param labels of the rows for people, if they differ from the first cells
   */
  public record Chart(
      String id,
      String title,
      String words,
      Kind kind,
      List<String> columns,
      List<Row> rows,
      List<@Nullable Figure> installations,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> labels) {

    public Chart(
        String id, String title, String words, Kind kind, List<String> columns, List<Row> rows) {
      this(id, title, words, kind, columns, rows, List.of(), List.of());
    }

    Chart withInstallations(List<@Nullable Figure> numbers) {
      return new Chart(id, title, words, kind, columns, rows, numbers, labels);
    }

    Chart withLabels(List<String> ofRows) {
      var isSame = ofRows.equals(rows.stream().map(Row::name).toList());
      return new Chart(
          id, title, words, kind, columns, rows, installations, isSame ? List.of() : ofRows);
    }

    /** For a product whose installations cannot be counted. */
    Chart withoutInstallations() {
      return withInstallations(List.of());
    }

    /** Whether each row has a value of the chart's field, and its nodes. */
    public boolean hasGroups() {
      return kind == Kind.BARS || (kind == Kind.SHARES && !hasUses());
    }

    /** Whether each row has a feature, and its users. */
    public boolean hasUses() {
      return id.equals(UseCharts.FEATURES) || id.startsWith(TallyCharts.OF_USES);
    }

    /** The columns that people see. */
    public List<String> header() {
      return installations.isEmpty()
          ? columns
          : Stream.concat(columns.stream(), Stream.of("installations")).toList();
    }

    /** The rows that people see. */
    public List<Row> table() {
      var table = new ArrayList<Row>();
      for (var at = 0; at < rows.size(); at++) {
        var row = labels.isEmpty() ? rows.get(at) : rows.get(at).renamed(labels.get(at));
        table.add(installations.isEmpty() ? row : row.with(installations.get(at)));
      }
      return table;
    }
  }
}
