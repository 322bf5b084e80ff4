package dev.usagetelemetry.collector.figures;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.identity.MessageView;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the figures of a product. The view {@code days} has all its messages, {@code everybody}
 * those of the last day, and {@code day} the same without tests.
 */
final class ProductMaker {

  private static final int MONTH = 30;

  private final Connection connection;
  private final Product product;
  private final PublicationPolicy policy;

  private final List<Path> files;
  private final DaySpan days;

  /**
   * Opens the messages.
   *
   * @param files one for each day
   * @param today counts only if there is no earlier day
   */
  ProductMaker(
      Connection connection,
      Product product,
      PublicationPolicy policy,
      List<Path> files,
      LocalDate today)
      throws SQLException {
    this.connection = connection;
    this.product = product;
    this.policy = policy;
    this.files = files;
    MessageView.create(connection, "days", files);
    this.days = days(today);
    MessageView.create(connection, "everybody", of(days.to()));
  }

  List<@Nullable Object> fleetRow() throws SQLException {
    return FleetRow.of(connection, product, policy, days.to());
  }

  /** The figures; empty if too few nodes have reported. */
  Optional<ProductFigures> figures() throws SQLException {
    var day = days.to();
    var least = policy.minGroup();
    var nodes = Rows.number(Rows.of(connection, "SELECT count(*) FROM everybody").get(0).get(0));
    if (nodes < least) {
      return Optional.empty();
    }
    var identity = NodeIdentity.of(connection, product, "days");
    var installations = new InstallationCounts(connection, identity, days, policy);
    var part = identity.part(connection, installations.onLastDay().atMost());
    var lately = new InstallationHeadlines(installations, policy);
    var headlines = new ArrayList<>(lately.headlines());
    var charts = new ArrayList<Chart>();
    charts.add(new TrendCharts(connection, product, policy).nodes());
    var versions = new VersionCounts(connection, product, policy);
    var inUse = new NodesInUse(connection, versions, policy, days);
    var tests = inUse.select("day", "everybody", day);
    var versionsInUse = VersionsInUse.of(connection, "day", versions, day, part);
    var ofVersions = new VersionCharts(versions, versionsInUse, policy);
    var changes = new ArrayList<String>();
    if (product.field("version").isPresent()) {
      changes.addAll(VanishedNodes.words(connection, product, identity, days, policy));
      charts.add(TrendCharts.versions(versions));
      charts.addAll(ofVersions.charts());
      inUse.selectWithoutTests("in_use", "everybody", day);
      var withoutTests = VersionsInUse.of(connection, "in_use", versions, day, part);
      headlines.addAll(new VersionHeadlines(versions, withoutTests, policy).headlines());
    }
    charts.addAll(new InstallationCharts(installations, policy).charts());
    var headings = new Headings(product);
    var fields = new DayFields(connection, product, policy, headings);
    var uses = new UseCharts(connection, fields.all(), headings, identity, installations, policy);
    charts.addAll(uses.charts());
    var totals = new Totals(connection, fields.all(), identity, policy.threshold());
    var ofDay =
        new DayCharts(connection, fields, policy, day, versions.division(versionsInUse.groups()));
    charts.addAll(ofDay.charts(part, totals));
    var tallies = new VersionTallies(connection, identity.rounding(), policy.threshold());
    charts.addAll(tallies.charts(fields.all(), headings, day));
    lately.change().ifPresent(changes::add);
    changes.addAll(changes(ofDay, inUse, part));
    return Optional.of(
        new ProductFigures(
            product.id(),
            product.name(),
            day,
            nodes,
            tests,
            List.copyOf(headlines),
            List.copyOf(changes),
            installations.onLastDay().isRange()
                ? charts.stream().map(Chart::withoutInstallations).toList()
                : List.copyOf(charts),
            ofDay.crosses(),
            uses.uses(),
            Stream.concat(totals.of(charts).stream(), tallies.totals().stream()).toList(),
            versions.inOrder(),
            sections(headings)));
  }

  private Map<String, String> sections(Headings headings) {
    var sections = new TreeMap<String, String>();
    for (var field : product.fields()) {
      if (field.path().size() > 1) {
        sections.computeIfAbsent(field.path().get(0), headings::ofSection);
      }
    }
    return sections;
  }

  private List<String> changes(DayCharts ofDay, NodesInUse inUse, String part) throws SQLException {
    var before = days.to().minusDays(MONTH);
    if (of(before).isEmpty()) {
      return List.of();
    }
    MessageView.create(connection, "everybody_before", of(before));
    inUse.selectComparable("earlier", "everybody_before", before);
    inUse.selectComparable("later", "everybody", days.to());
    return ofDay.changes("earlier", "later", part);
  }

  private List<Path> of(LocalDate day) {
    return files.stream().filter(file -> file.endsWith(day + ".parquet")).toList();
  }

  /** The days that are over, or today if there is no other. */
  private DaySpan days(LocalDate today) throws SQLException {
    var row =
        Rows.of(
                connection,
                "SELECT min(day), coalesce(max(day) FILTER (day < DATE %s), max(day)) FROM days"
                    .formatted(DuckDb.quoteLiteral(today)))
            .get(0);
    return new DaySpan(date(row.get(0)), date(row.get(1)));
  }

  private static LocalDate date(@Nullable Object day) {
    return LocalDate.parse(String.valueOf(requireNonNull(day)));
  }
}
