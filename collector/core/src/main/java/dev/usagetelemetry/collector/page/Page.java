package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Headline;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.Figures.Tally;
import dev.usagetelemetry.collector.figures.Inventory;
import dev.usagetelemetry.collector.figures.UseCharts;
import dev.usagetelemetry.collector.figures.Words;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.Comparator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the figures as one HTML file: charts, each with a description and its table. The file
 * contains the chart library, so that a reader's browser contacts no other host.
 */
public final class Page {

  private static final String NOTHING =
      "<p>There is no data yet. A product appears when %d of its nodes have reported on the same"
          + " day.</p>\n";

  private static final String NOBODY =
      "<p>There is no data yet. A product appears with its first message.</p>\n";

  /** The reader chooses two fields, and a script fills in their table. */
  private static final String CROSSES =
      """
      <details class="topic"><summary>One field by another</summary>
      <div class="charts"><figure class="wide crosses"><p><select aria-label="Fields"></select></p>
      <div class="drawing"></div><p></p><div class="scroll"></div></figure></div></details>
      """;

  /** A line with fewer points does not need the whole width. */
  private static final int FEW = 14;

  private Page() {}

  /** The figures as data. */
  public static String json(Figures figures) {
    return JsonMapper.shared().writeValueAsString(figures) + "\n";
  }

  /** The figures as a page. */
  public static String html(Figures all) {
    var figures = PageCharts.of(all);
    var body = new StringBuilder("<h1>Usage telemetry</h1>\n");
    body.append(intro(figures));
    body.append(AllProducts.html(figures));
    if (figures.products().isEmpty()) {
      body.append(
          figures.threshold().isOwnFleet()
              ? NOBODY
              : NOTHING.formatted(figures.threshold().minGroup()));
    }
    body.append("<nav aria-label=\"Products\">");
    var products =
        figures.products().stream().sorted(Comparator.comparing(Page::isUnrecognized)).toList();
    for (var product : products) {
      body.append("<a href=\"#%s\">%s</a>".formatted(product.id(), Html.escape(product.name())));
    }
    body.append("</nav>\n");
    products.forEach(product -> body.append(section(product, figures.threshold())));
    body.append(
        "<footer><p>This page as data: <a href=\"figures.json\">figures.json</a></p></footer>\n");
    body.append(
        "<script type=\"application/json\" id=\"figures\">%s</script>\n"
            .formatted(json(figures).strip().replace("<", "\\u003c")));
    body.append("<script>").append(Html.resource("/page/echarts.js")).append("</script>\n");
    body.append("<script>").append(Html.resource("/page/page.js")).append("</script>\n");
    return Html.page("Usage telemetry", body.toString());
  }

  private static boolean isUnrecognized(ProductFigures product) {
    return Inventory.UNRECOGNIZED.contains(product.id());
  }

  private static String intro(Figures figures) {
    return !figures.threshold().isOwnFleet()
        ? ("<p class=\"soft\">Made on %s. Groups of %s nodes are shown as part"
                + " of \"other\".</p>\n")
            .formatted(figures.made(), figures.threshold().fewerThan())
        : "<p class=\"soft\">Made on %s. This page shows small groups, so do not publish it.</p>\n"
            .formatted(figures.made());
  }

  private static String section(ProductFigures product, Threshold threshold) {
    var html = new StringBuilder();
    html.append(
        "<section id=\"%1$s\" data-product=\"%1$s\"><h2>%2$s</h2>\n"
            .formatted(product.id(), Html.escape(product.name())));
    if (isUnrecognized(product)) {
      html.append(
          "<p class=\"soft\">Servers that no profile knows, of any number of products.</p>\n");
    }
    html.append("<div class=\"headlines\">");
    product.headlines().forEach(headline -> html.append(headline(headline)));
    html.append("</div>\n");
    if (!product.changes().isEmpty()) {
      html.append("<h3>What has changed in a month</h3>\n<ul class=\"changes\">");
      product.changes().forEach(each -> html.append("<li>%s</li>".formatted(Html.escape(each))));
      html.append("</ul>\n");
    }
    html.append(CanWeRemoveIt.html(product.deprecations(), threshold));
    html.append(WhoIsExposed.html(product, threshold));
    for (var topic : Topic.of(product)) {
      html.append(topic(topic, product));
    }
    if (!product.crosses().isEmpty()) {
      html.append(CROSSES);
    }
    html.append(
        "<p class=\"soft\">%s <a href=\"what-we-collect/%s.html\">What we collect</a></p>\n"
            .formatted(reported(product), product.id()));
    return html.append("</section>\n").toString();
  }

  private static String reported(ProductFigures product) {
    var nodes = "%s reported on %s.".formatted(Words.nodes(product.nodes()), product.day());
    var tests = product.tests();
    return tests == null || tests.isZero()
        ? nodes
        : nodes + " The shares leave out %s that had been up for less than a day.".formatted(tests);
  }

  private static String headline(Headline headline) {
    return "<p data-headline=\"%s\"><b>%s%s</b> %s</p>\n"
        .formatted(
            Html.escape(headline.id()),
            headline.number(),
            Html.escape(headline.suffix()),
            Html.escape(headline.words()));
  }

  /** What matters most is open. A reader opens the rest. */
  private static String topic(Topic topic, ProductFigures product) {
    var isFirst = topic.name().isEmpty();
    var charts = new StringBuilder("<div class=\"charts%s\">\n".formatted(isFirst ? " first" : ""));
    topic.charts().forEach(chart -> charts.append(figure(chart, product)));
    charts.append("</div>\n");
    return isFirst
        ? charts.toString()
        : "<details class=\"topic\"><summary>%s</summary>%s</details>\n"
            .formatted(Html.escape(topic.name()), charts);
  }

  private static String width(Chart chart) {
    if (chart.hasUses()) {
      return " style=\"grid-column: 1 / -1\"";
    }
    var isBars = chart.kind() == Kind.BARS || chart.kind() == Kind.SHARES;
    return isBars || chart.rows().size() < FEW ? "" : " class=\"wide\"";
  }

  private static String figure(Chart chart, ProductFigures product) {
    var drawing =
        "<div class=\"drawing\" data-chart=\"%s\"></div>".formatted(Html.escape(chart.id()));
    return product.tallies().stream()
        .filter(tally -> tally.chart().equals(chart.id()))
        .findFirst()
        .map(
            tally ->
                figure(
                    chart,
                    " class=\"tally\"",
                    "<div class=\"bars\">%s</div>%s".formatted(drawing, unused(tally)),
                    overTime(tally, product)))
        .orElseGet(() -> figure(chart, width(chart), drawing, ""));
  }

  private static String figure(Chart chart, String attribute, String drawing, String more) {
    return """
        <figure%s><figcaption><h3>%s</h3></figcaption>
        %s
        <p>%s</p>
        <details><summary>Table</summary><div class="scroll" data-table="%s">%s</div></details>%s</figure>
        """
        .formatted(
            attribute,
            Html.escape(chart.title()),
            drawing,
            Html.escape(chart.words()),
            Html.escape(chart.id()),
            Html.table(chart),
            more);
  }

  private static String unused(Tally tally) {
    return tally.unused().isEmpty()
        ? ""
        : "<details class=\"unused\"><summary>%,d with no use seen</summary><p>%s</p></details>"
            .formatted(tally.unused().size(), Html.escape(String.join(", ", tally.unused())));
  }

  private static String overTime(Tally tally, ProductFigures product) {
    return product
        .chart(UseCharts.USES + tally.field())
        .map(chart -> figure(chart, product))
        .map("<details class=\"topic\"><summary>Over time</summary>%s</details>"::formatted)
        .orElse("");
  }
}
