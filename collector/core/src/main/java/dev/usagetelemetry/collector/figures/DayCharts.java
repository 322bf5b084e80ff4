package dev.usagetelemetry.collector.figures;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import dev.usagetelemetry.collector.suppression.SubtractionGuard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The charts of one day, which divide its nodes by each field. */
final class DayCharts {

  private final Connection connection;
  private final DayFields fields;
  private final PublicationPolicy policy;
  private final LocalDate day;
  private final Division versions;
  private final List<Division> shown = new ArrayList<>();
  private @Nullable Overlaps now;

  /**
   * The charts of the nodes in the view {@code day}.
   *
   * @param versions the day's nodes by version, which another chart shows
   */
  DayCharts(
      Connection connection,
      DayFields fields,
      PublicationPolicy policy,
      LocalDate day,
      Division versions) {
    this.connection = connection;
    this.fields = fields;
    this.policy = policy;
    this.day = day;
    this.versions = versions;
  }

  /**
   * The charts.
   *
   * @param part of an installation that a node is, as SQL
   */
  List<Chart> charts(String part, Totals totals) throws SQLException {
    var all = Stream.concat(Stream.of(versions), fields.divisions().stream()).toList();
    var overlaps = Overlaps.of(connection, "day", all, part);
    now = overlaps;
    var least = policy.minGroup();
    var hidden = new SubtractionGuard(all, overlaps, least, Measure.NODES).withdrawn(new BitSet());
    var nodesOnly =
        new SubtractionGuard(all, overlaps, least, Measure.INSTALLATIONS).withdrawn(hidden);
    var charts = new ArrayList<Chart>();
    for (var at = 0; at < all.size(); at++) {
      var division = all.get(at);
      if (!hidden.get(at) && division.isInformative() && !division.equals(versions)) {
        shown.add(division);
        var isKnown = division.hasEachNodeOnce() && !nodesOnly.get(at);
        charts.add(
            chart(division, totals)
                .withInstallations(isKnown ? installations(overlaps, at, division) : List.of()));
      }
    }
    return charts;
  }

  /** Fields by each other, after the charts have been made. */
  List<Chart> crosses() {
    return new Crosses(policy, all(), requireNonNull(now)).charts();
  }

  private List<Division> all() {
    return Stream.concat(Stream.of(versions), shown.stream()).toList();
  }

  /** What has changed from the nodes of one view to those of another, in words. */
  List<String> changes(String before, String after, String part) throws SQLException {
    // A field that is new in the schema has not changed.
    var columns = DuckDb.columns(connection, before).keySet();
    var comparable =
        all().stream()
            .filter(Division::hasEachNodeOnce)
            .filter(each -> columns.containsAll(each.columns()))
            .toList();
    var then = Overlaps.ofSingles(connection, before, comparable, part);
    var later = Overlaps.ofSingles(connection, after, comparable, part);
    return new Changes(policy, then, later).words(comparable);
  }

  private List<@Nullable Long> installations(Overlaps overlaps, int at, Division division) {
    var numbers = new ArrayList<Long>();
    for (var group = 0; group < division.groups().size(); group++) {
      numbers.add(Math.round(overlaps.in(Measure.INSTALLATIONS, at, group)));
    }
    return Grouping.withoutSmall(policy.minGroup(), numbers);
  }

  private Chart chart(Division division, Totals totals) {
    var nodes = fields.nodes();
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var group : division.groups()) {
      var cell = group.cell();
      rows.add(
          List.of(cell.label(), cell.nodes(), Math.round(1000.0 * cell.nodes() / nodes) / 10.0));
    }
    var words =
        Words.sentences(
            division.about(),
            reading(division),
            Words.nodes(nodes) + " on " + day,
            totals.words(division.id()));
    return new Chart(
            division.id(),
            division.title(),
            words,
            Kind.BARS,
            List.of("value", "nodes", "percent"),
            rows)
        .withLabels(division.groups().stream().map(Division.Group::label).toList());
  }

  /** How to read the values, unless they are as the messages have them. */
  private String reading(Division division) {
    var field =
        fields.all().stream().filter(each -> each.column().equals(division.id())).findFirst();
    return switch (field.map(SchemaField::meaning).orElse(Meaning.VALUE)) {
      case USES -> "Uses a day of each node; an hour after a start is scaled up to a day";
      case PEAK -> "The peak since a node's previous message, or since its start";
      case VALUE, COUNT -> "";
    };
  }
}
