package dev.usagetelemetry.collector.figures;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Divisions;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The charts of one day, which divide its nodes by each field. */
final class DayCharts {

  private static final Logger LOG = LoggerFactory.getLogger(DayCharts.class);

  /** Each chart is compared with each other one, so the cost grows with the square of this. */
  private static final int MOST_FIELDS = 300;

  /** Fields that products share. In a wide schema, they may come after the limit. */
  private static final Set<String> COMMON =
      Set.of("version", "uptime", "environment", "gossip", "components");

  private static final Set<String> SURROUNDINGS =
      Set.of("environment.isContainer", "environment.isKubernetes");

  private final Connection connection;
  private final Product product;
  private final PublicationPolicy policy;
  private final LocalDate day;
  private final Division versions;
  private final long nodes;
  private final Divisions divisions;
  private final List<Division> shown = new ArrayList<>();
  private @Nullable Overlaps now;

  /**
   * The charts of the nodes in the view {@code day}.
   *
   * @param versions the day's nodes by version, which another chart shows
   */
  DayCharts(
      Connection connection,
      Product product,
      PublicationPolicy policy,
      LocalDate day,
      Division versions)
      throws SQLException {
    this.connection = connection;
    this.product = product;
    this.policy = policy;
    this.day = day;
    this.versions = versions;
    this.nodes = Rows.number(Rows.of(connection, "SELECT count(*) FROM day").get(0).get(0));
    this.divisions = new Divisions(connection, policy.minGroup());
  }

  /**
   * The charts.
   *
   * @param part of an installation that a node is, as SQL
   */
  List<Chart> charts(String part) throws SQLException {
    var all = divisions();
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
        charts.add(chart(division, isKnown ? installations(overlaps, at, division) : List.of()));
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

  private List<Division> divisions() throws SQLException {
    var present = DuckDb.columns(connection, "day").keySet();
    var all = new ArrayList<Division>();
    all.add(versions);
    if (present.containsAll(SURROUNDINGS)) {
      all.add(divisions.surroundings());
    }
    for (var field : fields()) {
      if (present.contains(field.column())) {
        division(field).filter(Division::isInformative).ifPresent(all::add);
      }
    }
    return all;
  }

  /** The first fields of the schema, the common ones, and those that the vendor has named. */
  private List<SchemaField> fields() {
    var all = product.fields();
    if (all.size() > MOST_FIELDS) {
      LOG.warn(
          "{} has {} fields. The page shows the first {}, the common ones, and those that --cross names.",
          product.id(),
          all.size(),
          MOST_FIELDS);
    }
    var others =
        all.stream()
            .skip(MOST_FIELDS)
            .filter(
                field -> COMMON.contains(field.path().get(0)) || policy.isCrossed(field.column()));
    return Stream.concat(all.stream().limit(MOST_FIELDS), others).toList();
  }

  private List<@Nullable Long> installations(Overlaps overlaps, int at, Division division) {
    var numbers = new ArrayList<Long>();
    for (var group = 0; group < division.groups().size(); group++) {
      numbers.add(Math.round(overlaps.in(Measure.INSTALLATIONS, at, group)));
    }
    return Grouping.withoutSmall(policy.minGroup(), numbers);
  }

  private Optional<Division> division(SchemaField field) throws SQLException {
    var column = DuckDb.quoteIdentifier(field.column());
    return switch (field.kind()) {
      case ID -> Optional.empty();
      case FLAG, WORD -> words(field);
      case SIZE ->
          // A version is a name, although Java's is a number.
          field.column().endsWith("Version")
              ? Optional.of(divisions.words(field, DayCharts::plausible))
              : Optional.of(divisions.sizes(field, column, field.isBytes() ? "B" : ""));
      case TIME_SPAN -> Optional.of(divisions.sizes(field, column + " // 86400", " days"));
      case MAP ->
          field.path().get(0).equals("components")
              ? Optional.of(divisions.components(field, nodes))
              : Optional.of(divisions.sizes(field, "cardinality(" + column + ")", ""));
    };
  }

  private static String plausible(String version) {
    return version.matches("[0-9]{1,3}") ? version : Grouping.OTHER;
  }

  private Optional<Division> words(SchemaField field) throws SQLException {
    return switch (field.column()) {
      case "version", "environment.isContainer", "environment.isKubernetes" -> Optional.empty();
      // A tag identifies a version, even one that the list of versions hides.
      case "tag" ->
          policy.versions() == null
              ? Optional.of(divisions.words(field, UnaryOperator.identity()))
              : Optional.empty();
      default -> Optional.of(divisions.words(field, UnaryOperator.identity()));
    };
  }

  private Chart chart(Division division, List<@Nullable Long> installations) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var group : division.groups()) {
      var cell = group.cell();
      rows.add(
          List.of(cell.label(), cell.nodes(), Math.round(1000.0 * cell.nodes() / nodes) / 10.0));
    }
    var about = division.about();
    var words =
        "%s%s%,d nodes on %s."
            .formatted(about, about.isEmpty() || about.endsWith(".") ? " " : ". ", nodes, day)
            .strip();
    return new Chart(
        division.id(),
        division.title(),
        words,
        Kind.BARS,
        List.of("value", "nodes", "percent"),
        rows,
        installations);
  }
}
