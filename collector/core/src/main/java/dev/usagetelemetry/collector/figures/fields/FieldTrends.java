package dev.usagetelemetry.collector.figures.fields;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.estimate.Days;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of each stored day by their Java, and with each flag and token. No guard compares these
 * charts with the others, or a day with the next, so their counts are rounded.
 */
public final class FieldTrends {

  /** Begins the ids of the charts. No field has a colon. */
  public static final String PREFIX = "trend:";

  private static final String JAVA = "environment.javaVersion";

  /** More lines go into a further chart. */
  private static final int MOST_LINES = 8;

  /**
   * The lines of one field.
   *
   * @param conditions by the names of the lines, as SQL
   * @param hasEachNodeOnce whether a reader could subtract the lines from all nodes
   */
  private record Lines(
      String field,
      String title,
      String what,
      Map<String, String> conditions,
      boolean hasEachNodeOnce) {}

  /** The nodes that meet each condition; -1 if no message tells. */
  private record ValuesOfDay(LocalDate day, long nodes, List<Long> counts) implements Days.Daily {}

  private record JavaOfDay(LocalDate day, @Nullable String java, long nodes)
      implements Days.Daily {}

  private final StoredDays days;
  private final Threshold threshold;
  private final List<Chart> charts = new ArrayList<>();

  private FieldTrends(StoredDays days, Threshold threshold) {
    this.days = days;
    this.threshold = threshold;
  }

  /** None after a single day. */
  public static List<Chart> of(
      StoredDays days, List<SchemaField> fields, Headings headings, Threshold threshold)
      throws SQLException {
    return days.span().days() == 1
        ? List.of()
        : new FieldTrends(days, threshold).charts(fields, headings);
  }

  private List<Chart> charts(List<SchemaField> fields, Headings headings) throws SQLException {
    for (var field : fields) {
      if (field.column().equals(JAVA)) {
        addJava(headings.of(field));
      }
    }
    var all = lines(fields, headings);
    var counts =
        all.stream()
            .flatMap(lines -> lines.conditions().values().stream())
            .map("coalesce(sum((%s)::INTEGER)::BIGINT, -1)"::formatted)
            .toList();
    var rows =
        days.source()
            .daily(
                ValuesOfDay.class,
                days.span(),
                "SELECT day, count(*), %s FROM messages GROUP BY 1".formatted(counts));
    var first = 0;
    for (var lines : all) {
      var shown = new HashMap<LocalDate, Map<String, Figure>>();
      for (var row : rows) {
        shown.put(row.day(), figures(lines, row.counts().listIterator(first), row.nodes()));
      }
      add(lines.field(), lines.title(), lines.what(), shown);
      first += lines.conditions().size();
    }
    return charts;
  }

  private static List<Lines> lines(List<SchemaField> fields, Headings headings) {
    var all = new ArrayList<Lines>();
    for (var field : fields) {
      var column = DuckDb.quoteIdentifier(field.column());
      if (field.kind() == SchemaField.Kind.FLAG) {
        all.add(
            new Lines(
                field.column(),
                headings.of(field),
                "Nodes that say yes",
                Map.of(Division.YES, column),
                false));
      } else if (field.kind() == SchemaField.Kind.WORD && field.isListed()) {
        all.add(
            new Lines(
                field.column(),
                headings.of(field),
                "Nodes that have it",
                Map.of(Division.YES, column + " <> " + DuckDb.quoteLiteral(SchemaField.NONE)),
                false));
      } else if (field.kind() == SchemaField.Kind.WORD && !field.words().isEmpty()) {
        var words = new TreeMap<String, String>();
        field.words().forEach(word -> words.put(word, column + " = " + DuckDb.quoteLiteral(word)));
        all.add(
            new Lines(field.column(), headings.of(field), "Nodes with each value", words, true));
      }
    }
    SchemaField.tallies(fields)
        .forEach(
            (key, tokens) -> {
              var used = new TreeMap<String, String>();
              tokens.forEach(
                  token ->
                      used.put(
                          token.path().get(1), DuckDb.quoteIdentifier(token.column()) + " > 0"));
              all.add(
                  new Lines(
                      key,
                      headings.ofSection(key),
                      "Nodes that reported at least one",
                      used,
                      false));
            });
    return all;
  }

  private void addJava(String title) throws SQLException {
    var sql =
        "SELECT day, %s, count(*) FROM messages GROUP BY 1, 2"
            .formatted(DuckDb.quoteIdentifier(JAVA));
    var nodes = new HashMap<LocalDate, Map<String, Long>>();
    for (var row : days.source().daily(JavaOfDay.class, days.span(), sql)) {
      nodes
          .computeIfAbsent(row.day(), none -> new HashMap<>())
          .merge(
              row.java() == null ? Division.ABSENT : DayFields.plausible(row.java()),
              row.nodes(),
              Long::sum);
    }
    var shown = new HashMap<LocalDate, Map<String, Figure>>();
    nodes.forEach((day, groups) -> shown.put(day, merged(groups)));
    add(JAVA, title, "Nodes on each release", shown);
  }

  /** What a day shows, by the names of the lines. */
  private Map<String, Figure> figures(Lines lines, Iterator<Long> counts, long all) {
    var nodes = new HashMap<String, Long>();
    lines.conditions().keySet().forEach(name -> nodes.put(name, counts.next()));
    nodes.values().removeIf(count -> count < 0);
    if (lines.hasEachNodeOnce()) {
      nodes.put(Division.ABSENT, all - nodes.values().stream().mapToLong(Long::longValue).sum());
      return merged(nodes);
    }
    var shown = new HashMap<String, Figure>();
    nodes.forEach(
        (name, count) ->
            Optional.ofNullable(threshold.proportion(count, all))
                .map(Proportion::count)
                .ifPresent(figure -> shown.put(name, figure)));
    return shown;
  }

  private Map<String, Figure> merged(Map<String, Long> nodes) {
    var groups = threshold.breakdown(nodes);
    return groups.labels().stream()
        .collect(Collectors.toMap(label -> label, label -> requireNonNull(groups.rounded(label))));
  }

  /** The order of the lines reads only what is shown, or it would tell more. */
  private void add(
      String field, String title, String what, Map<LocalDate, Map<String, Figure>> shown) {
    var peaks = new TreeMap<String, Figure>();
    shown
        .values()
        .forEach(
            day ->
                day.forEach(
                    (name, nodes) ->
                        peaks.merge(name, nodes, BinaryOperator.maxBy(Figure::compareTo))));
    if (Set.of(Division.ABSENT, Grouping.OTHER).containsAll(peaks.keySet())) {
      return;
    }
    var names =
        peaks.entrySet().stream()
            .sorted(Map.Entry.<String, Figure>comparingByValue().reversed())
            .map(Map.Entry::getKey)
            .toList();
    var words =
        Words.sentences(
            what + ", short-lived ones included",
            threshold.isOwnFleet()
                ? ""
                : "Rounded to %s; a group of %s leaves a gap"
                    .formatted(threshold.multiple(), threshold.fewerThan()));
    var dates = days.span().dates();
    for (var from = 0; from < names.size(); from += MOST_LINES) {
      var some = names.subList(from, Math.min(names.size(), from + MOST_LINES));
      var rows =
          Row.daily(
              dates,
              some,
              (day, name) -> Optional.ofNullable(shown.get(day)).map(ofDay -> ofDay.get(name)));
      var part = from == 0 ? "" : "." + (from / MOST_LINES + 1);
      charts.add(
          new Chart(
              PREFIX + field + part,
              title + (from == 0 ? ", over time" : ", over time, continued"),
              words,
              Chart.Kind.LINE,
              Stream.concat(Stream.of("day"), some.stream()).toList(),
              rows));
    }
  }
}
