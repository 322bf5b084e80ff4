package dev.usagetelemetry.collector.figures;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.RunningNodes;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeatures;
import dev.usagetelemetry.collector.figures.exposure.ComponentSupport;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.exposure.ExposureMaker;
import dev.usagetelemetry.collector.figures.exposure.FixSpread;
import dev.usagetelemetry.collector.figures.exposure.Shares;
import dev.usagetelemetry.collector.figures.exposure.Stacks;
import dev.usagetelemetry.collector.figures.fields.Changes;
import dev.usagetelemetry.collector.figures.fields.Crosses;
import dev.usagetelemetry.collector.figures.fields.FieldTrends;
import dev.usagetelemetry.collector.figures.fields.VersionTallies;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.figures.installations.InstallationCharts;
import dev.usagetelemetry.collector.figures.installations.InstallationHeadlines;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.figures.inventory.Answers;
import dev.usagetelemetry.collector.figures.inventory.Census;
import dev.usagetelemetry.collector.figures.inventory.FleetRow;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.use.TallyCharts;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import dev.usagetelemetry.collector.figures.versions.NodesInUse;
import dev.usagetelemetry.collector.figures.versions.SupportHeadline;
import dev.usagetelemetry.collector.figures.versions.VanishedNodes;
import dev.usagetelemetry.collector.figures.versions.VersionCharts;
import dev.usagetelemetry.collector.figures.versions.VersionCounts;
import dev.usagetelemetry.collector.figures.versions.VersionHeadlines;
import dev.usagetelemetry.collector.figures.versions.VersionsInUse;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks each question about a product, and puts the answers together. */
final class ProductMaker {

  /**
   * The figures of the product, its part of the inventory, and for the owner of the fleet its row
   * there.
   */
  record Made(ProductFigures figures, Census census, Optional<Row> row) {}

  private final Reporters reporters;
  private final Product product;
  private final StoredDays days;
  private final PublicationPolicy policy;
  private final Threshold threshold;
  private final Headings headings;
  private final NodesOfDay everybody;
  private final NodesOfDay running;

  /** The fraction of an installation that a node is, as SQL. */
  private final String weight;

  private final VersionCounts versions;
  private final NodesInUse inUse;
  private final ChartedDay day;
  private final List<Headline> headlines = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();
  private final List<String> changes = new ArrayList<>();
  private final Map<Inventory.Question, Shares> risks = new EnumMap<>(Inventory.Question.class);

  private ProductMaker(Product product, StoredDays days, PublicationPolicy policy)
      throws SQLException {
    this.reporters = Reporters.of(product, days, policy);
    this.product = product;
    this.days = days;
    this.policy = policy;
    this.threshold = policy.threshold();
    this.headings = new Headings(product);
    this.everybody = days.lastDay();
    this.running = RunningNodes.of(days, product, reporters.identity());
    this.weight =
        reporters.identity().weight(everybody.messages(), reporters.counts().onLastDay().atMost());
    this.versions = new VersionCounts(days, product, policy);
    this.inUse = new NodesInUse(days, everybody, policy);
    this.day = ChartedDay.of(reporters, inUse.forCharts(versions), versions, weight, headings);
  }

  /** Empty if too few nodes have reported. */
  static Optional<Made> make(
      Product product, StoredDays days, PublicationPolicy policy, Products products)
      throws SQLException {
    var nodes = policy.threshold().nonZeroCount(days.lastDay().messages().count());
    if (nodes == null) {
      return Optional.empty();
    }
    var maker = new ProductMaker(product, days, policy);
    return Optional.of(maker.withCensus(maker.figures(nodes, products), new Answers(policy)));
  }

  private ProductFigures figures(Figure nodes, Products products) throws SQLException {
    var counts = reporters.counts();
    var lately = new InstallationHeadlines(counts, threshold);
    var installations = new InstallationCharts(counts, threshold);
    headlines.addAll(lately.headlines());
    charts.add(installations.nodes(days));
    if (product.field("version").isPresent()) {
      addVersions();
    }
    var exposure = addRisks(products);
    var uses = new UseCharts(reporters, day.fields(), headings, inUse.countsEverybody());
    var tallies =
        new VersionTallies(
            day.nodes(),
            everybody,
            day.fields(),
            headings,
            reporters.identity().rounding(),
            threshold);
    var tokens =
        new TallyCharts(
            day.nodes(), everybody, day.fields(), headings, uses, day.totals(), threshold);
    Stream.of(
            installations.charts(),
            uses.charts(),
            day.charts().charts(),
            tallies.charts(),
            tokens.charts())
        .forEach(charts::addAll);
    lately.change().ifPresent(changes::add);
    var isCharted = day.leftOut() == 0 ? "true" : "NOT " + days.isShortLived();
    changes.addAll(Changes.lately(days, day.charts(), isCharted, weight, threshold));
    return new ProductFigures(
        product.id(),
        product.name(),
        everybody.day(),
        nodes,
        threshold.countOrZero(day.leftOut()),
        List.copyOf(headlines),
        List.copyOf(changes),
        counts.onLastDay().isRange()
            ? charts.stream().map(Chart::withoutInstallations).toList()
            : List.copyOf(charts),
        new Crosses(policy, day.charts().divisions(), day.charts().overlaps()).charts(),
        uses.uses(),
        Stream.concat(day.totals().of(charts, tokens.shown()).stream(), tallies.totals().stream())
            .toList(),
        versions.inOrder(),
        sections(),
        tokens.tallies(),
        DeprecatedFeatures.of(reporters, headings),
        exposure,
        counts.nodes(),
        days.today().orElse(null),
        FieldTrends.of(days, day.fields(), headings, threshold));
  }

  private void addVersions() throws SQLException {
    if (product.hasNodes() && product.idsOutliveProcess()) {
      changes.addAll(VanishedNodes.words(days, versions, reporters.identity(), threshold));
    }
    charts.add(VersionCharts.overTime(versions));
    charts.addAll(new VersionCharts(versions, day.versions(), threshold).charts());
    // The versions of servers without a profile are of different products.
    if (!Inventory.UNRECOGNIZED.contains(product.id())) {
      headlines.addAll(
          new VersionHeadlines(versions, day.versions(), policy).headlines(versionsOf(everybody)));
      SupportHeadline.of(
              versions,
              versionsOf(running),
              versionsOf(running.where(days.isShortLived())),
              threshold)
          .ifPresent(headlines::add);
    }
  }

  private VersionsInUse versionsOf(NodesOfDay nodes) throws SQLException {
    return VersionsInUse.of(nodes, versions, "0");
  }

  private @Nullable Exposure addRisks(Products products) throws SQLException {
    if (policy.advisories().isEmpty() && policy.versions() == null) {
      return null;
    }
    var counts = reporters.counts();
    // How many starts were restarts is known only of all versions together.
    var share = counts.nodes() == Counted.STARTS ? reporters.identity().share().most() : weight;
    var known = Optional.of(share).filter(sql -> !counts.onLastDay().isRange());
    var stacks = new Stacks(product, running, days.isShortLived(), known);
    var ended = ComponentSupport.of(stacks, policy.catalog(), threshold);
    ended.ifPresent(shares -> risks.put(Inventory.Question.UNSUPPORTED, shares));
    ended.map(ComponentSupport::headline).ifPresent(headlines::add);
    var maker = ExposureMaker.of(stacks, policy.advisories(), products, threshold);
    maker.ifPresent(each -> risks.put(Inventory.Question.EXPOSED, each.nodes()));
    var exposure = maker.map(ExposureMaker::exposure);
    exposure.flatMap(ExposureMaker::headline).ifPresent(headlines::add);
    policy
        .advisories()
        .of(product.id())
        .flatMap(own -> new FixSpread(versions).chart(own))
        .ifPresent(charts::add);
    return exposure.orElse(null);
  }

  private Made withCensus(ProductFigures figures, Answers answers) throws SQLException {
    if (threshold.isOwnFleet()) {
      var census = Census.ofMessages(product, running, policy, risks);
      return new Made(
          figures, census, Optional.of(FleetRow.of(census, running, days, answers, threshold)));
    }
    var byVersion = versions.division(versions.on(everybody.day()));
    return new Made(
        figures,
        Census.ofCharts(
            product,
            everybody.day(),
            byVersion,
            day.charts().divisions(),
            requireNonNull(figures.tests()),
            risks),
        Optional.empty());
  }

  private Map<String, String> sections() {
    var sections = new TreeMap<String, String>();
    for (var field : product.fields()) {
      if (field.path().size() > 1) {
        sections.computeIfAbsent(field.path().get(0), headings::ofSection);
      }
    }
    return sections;
  }
}
