package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeatures;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.exposure.ExposureMaker;
import dev.usagetelemetry.collector.figures.exposure.FixSpread;
import dev.usagetelemetry.collector.figures.fields.Changes;
import dev.usagetelemetry.collector.figures.fields.Crosses;
import dev.usagetelemetry.collector.figures.fields.DayCharts;
import dev.usagetelemetry.collector.figures.fields.DayFields;
import dev.usagetelemetry.collector.figures.fields.Totals;
import dev.usagetelemetry.collector.figures.fields.VersionTallies;
import dev.usagetelemetry.collector.figures.installations.InstallationCharts;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.installations.InstallationHeadlines;
import dev.usagetelemetry.collector.figures.inventory.Census;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.use.TallyCharts;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import dev.usagetelemetry.collector.figures.versions.NodesInUse;
import dev.usagetelemetry.collector.figures.versions.VanishedNodes;
import dev.usagetelemetry.collector.figures.versions.VersionCharts;
import dev.usagetelemetry.collector.figures.versions.VersionCounts;
import dev.usagetelemetry.collector.figures.versions.VersionHeadlines;
import dev.usagetelemetry.collector.figures.versions.VersionsInUse;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the figures of a product. Each step takes the results of earlier ones. */
final class ProductMaker {

  private static final int MONTH = 30;

  private final Product product;
  private final StoredDays days;
  private final PublicationPolicy policy;
  private final Threshold threshold;

  ProductMaker(Product product, StoredDays days, PublicationPolicy policy) {
    this.product = product;
    this.days = days;
    this.policy = policy;
    this.threshold = policy.threshold();
  }

  /** The figures of the product, and its part of the inventory. */
  record Made(ProductFigures figures, Census census) {}

  /** Empty if too few nodes have reported. */
  Optional<Made> make() throws SQLException {
    var everybody = days.lastDay();
    var nodes = threshold.count(everybody.messages().count());
    if (nodes == null) {
      return Optional.empty();
    }
    var identity = NodeIdentity.of(product, days.messages());
    var installations = new InstallationCounts(days, identity, policy);
    var weight = identity.weight(everybody.messages(), installations.onLastDay().atMost());
    var lately = new InstallationHeadlines(installations, threshold);
    var headlines = new ArrayList<>(lately.headlines());
    var charts = new ArrayList<Chart>();
    charts.add(InstallationCharts.nodes(days.messages(), product, threshold));
    var versions = new VersionCounts(days.messages(), product, policy);
    var inUse = new NodesInUse(days, everybody, policy);
    var charted = inUse.forCharts(versions);
    var versionsInUse = VersionsInUse.of(charted.nodes(), versions, weight);
    var changes = new ArrayList<String>();
    if (product.field("version").isPresent()) {
      changes.addAll(VanishedNodes.words(days, product, identity, policy));
      charts.add(VersionCharts.overTime(versions));
      charts.addAll(new VersionCharts(versions, versionsInUse, threshold).charts());
      // The versions of servers without a profile are of different products.
      if (!Inventory.UNRECOGNIZED.contains(product.id())) {
        var withoutTests = VersionsInUse.of(inUse.forHeadlines(), versions, weight);
        headlines.addAll(new VersionHeadlines(versions, withoutTests, policy).headlines());
      }
    }
    Exposure exposure = null;
    var advisories = policy.advisories().of(product.id()).orElse(null);
    if (advisories != null) {
      var known = Optional.of(weight).filter(sql -> !installations.onLastDay().isRange());
      exposure = new ExposureMaker(charted.nodes(), known, advisories, threshold).exposure();
      ExposureMaker.headline(exposure).ifPresent(headlines::add);
      new FixSpread(days.messages(), threshold).chart(advisories).ifPresent(charts::add);
    }
    charts.addAll(new InstallationCharts(installations, threshold).charts());
    var headings = new Headings(product);
    var fields = new DayFields(charted.nodes(), product, policy, headings);
    var uses =
        new UseCharts(days.messages(), fields.all(), headings, identity, installations, policy);
    charts.addAll(uses.charts());
    var totals = new Totals(charted.nodes(), fields.all(), identity, threshold);
    var ofDay =
        new DayCharts(
            charted.nodes(),
            fields,
            versions.division(versionsInUse.groups()),
            weight,
            totals,
            threshold);
    charts.addAll(ofDay.charts());
    var tallies =
        new VersionTallies(charted.nodes(), fields.all(), headings, identity.rounding(), threshold);
    charts.addAll(tallies.charts());
    var tokens = new TallyCharts(charted.nodes(), fields.all(), headings, uses, totals, threshold);
    charts.addAll(tokens.charts());
    lately.change().ifPresent(changes::add);
    changes.addAll(changes(ofDay.divisions(), inUse, weight));
    var figures =
        new ProductFigures(
            product.id(),
            product.name(),
            everybody.day(),
            nodes,
            threshold.countOrZero(charted.tests()),
            List.copyOf(headlines),
            List.copyOf(changes),
            installations.onLastDay().isRange()
                ? charts.stream().map(Chart::withoutInstallations).toList()
                : List.copyOf(charts),
            new Crosses(policy, ofDay.divisions(), ofDay.overlaps()).charts(),
            uses.uses(),
            Stream.concat(totals.of(charts, tokens.shown()).stream(), tallies.totals().stream())
                .toList(),
            versions.inOrder(),
            sections(headings),
            tokens.tallies(),
            DeprecatedFeatures.of(
                days.messages(), product, headings, identity, installations, policy),
            exposure);
    var census =
        threshold.isOwnFleet()
            ? Census.ofMessages(product, everybody, policy)
            : Census.ofCharts(product, everybody.day(), ofDay.divisions());
    return Optional.of(new Made(figures, census));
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

  private List<String> changes(List<Division> divisions, NodesInUse now, String weight)
      throws SQLException {
    var earlier = days.on(days.span().to().minusDays(MONTH));
    if (earlier.isEmpty()) {
      return List.of();
    }
    var before = new NodesInUse(days, earlier.get(), policy);
    return Changes.between(
        before.forComparison(), now.forComparison(), divisions, weight, threshold);
  }
}
