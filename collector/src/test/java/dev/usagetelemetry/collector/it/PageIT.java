package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.export.SyntheticFigures.bar;
import static dev.usagetelemetry.collector.export.SyntheticFigures.bars;
import static dev.usagetelemetry.collector.export.SyntheticFigures.figure;
import static dev.usagetelemetry.collector.export.SyntheticFigures.inInstallations;
import static dev.usagetelemetry.collector.export.SyntheticFigures.versions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.Knowledge;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Column;
import dev.usagetelemetry.collector.figures.chart.Column.Role;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Subject.Standard;
import dev.usagetelemetry.collector.figures.chart.Topic;
import dev.usagetelemetry.collector.figures.chart.Unit;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the page in a browser. */
@Tag("full")
class PageIT {

  private static final int MIN_GROUP = 20;
  private static final Pattern ROW = Pattern.compile("<tr>(.*?)</tr>", Pattern.DOTALL);
  private static final Pattern CELL = Pattern.compile("<t[dh]>(.*?)</t[dh]>", Pattern.DOTALL);

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);

  /** Follows each link without leaving the page, and writes down where it leads. */
  private static final String FOLLOW =
      """
      <pre id="saved"></pre><script>
      for (const link of document.querySelectorAll('.downloads a')) {
        link.addEventListener('click', event => event.preventDefault());
        link.click();
        document.getElementById('saved').append(link.download + ': ' + decodeURIComponent(link.href) + '\\n');
      }
      </script>
      """;

  /** Puts the widths of the page and of the window into the title, where the test finds them. */
  private static final String MEASURE =
      "<script>document.title = document.documentElement.scrollWidth + ' in ' + document.documentElement.clientWidth</script>";

  /** Opens everything, and writes the colors of two charts into the title. */
  private static final String COLORS =
"""
<script>
location.hash = '#kafka/all';
dispatchEvent(new Event('hashchange'));
const of = id => echarts.getInstanceByDom(document.querySelector('[data-chart=' + id + ']')).getOption();
document.title = 'bars ' + of('version').series[0].data.map(bar => bar.itemStyle.color)
  + '; lines ' + of('versions').series.map(line => line.name + '=' + line.data) + ' ' + of('versions').color;
</script>
""";

  private static final String SHOWN_VIEWS =
      "[...document.querySelectorAll('.view:not([hidden])')].map(each => each.dataset.view || each.id).join()";

  @TempDir Path temporary;

  @Test
  void drawsEveryChartAndShowsItsFiguresInATable() throws Exception {
    var data = temporary.resolve("data");
    var schema = "--schema=" + JobMq.SCHEMA;
    RunningCollector.command(
        "fleet",
        "--nodes=1600",
        "--days=5",
        "--products=kafka,job-mq,tomcat,cassandra",
        schema,
        "--to=" + data);
    var published = temporary.resolve("published");
    RunningCollector.command(
        "publish", "--data", data.toString(), "--to", published.toString(), schema);
    try (var collector = RunningCollector.start(data, schema)) {
      var figures = JsonMapper.shared().readTree(collector.get("/figures.json"));
      assertThat(figures)
          .as("what is published is what is served")
          .isEqualTo(JsonMapper.shared().readTree(published.resolve("figures.json").toFile()));
      assertThat(figures.path("products")).hasSize(4);
      requireNoSmallCell(figures);
      var browser = new Browser(temporary);
      for (var product : figures.path("products")) {
        var id = product.path("id").stringValue();
        var visit = browser.visit(collector.uri("/#" + id + "/all"));
        assertThat(visit.console()).as("the console, of %s", id).isEmpty();
        assertThat(visit.hosts()).containsExactly("http://127.0.0.1:" + collector.port());
        var shown = shown(visit.dom(), product);
        requireDrawn(visit.dom(), shown);
        requireTables(visit.dom(), shown);
      }
      screenshots(browser, collector.uri("/"));
    }
    var file = new Browser(temporary).visit(published.resolve("index.html").toUri());
    assertThat(file.hosts()).as("asked by a page that is a file").isEmpty();
    assertThat(file.console()).isEmpty();
    assertThat(published.resolve("what-we-collect").resolve("kafka.html")).isNotEmptyFile();
    requireLight(published.resolve("index.html"));
  }

  /** The time is that of the processor, so a busy machine does not change it much. */
  private void requireLight(Path page) throws Exception {
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      Files.copy(page, gzip);
    }
    try (var tab = new Browser(Files.createDirectory(temporary.resolve("timed"))).open()) {
      tab.emulate(1280, "light");
      var seconds = tab.mainThreadSecondsToLoad(page.toUri().toString());
      System.out.printf(
          "Four products: %,d bytes gzipped, %.2f s of the main thread%n", packed.size(), seconds);
      assertThat(packed.size()).isLessThan(400_000);
      assertThat(seconds).isBetween(0.01, 1.0);

      tab.tabTo("nav a[data-view=tomcat]");
      tab.press("Enter");
      tab.expect(SHOWN_VIEWS, "tomcat");
      tab.expect("scrollY", "0");
      tab.load(page.toUri() + "#kafka");
      tab.expect(SHOWN_VIEWS, "kafka");
    }
  }

  @Test
  void the_manual_has_the_policy_under_which_the_browser_runs_the_page() throws Exception {
    var page =
        Page.html(
            new Figures(
                DAY,
                new Threshold(MIN_GROUP),
                null,
                List.of(),
                null,
                List.of(),
                null,
                new Knowledge(null, null)));
    var policy = page.replaceFirst("(?s).*?\"Content-Security-Policy\" content=\"(.*?)\".*", "$1");

    assertThat(Path.of("docs/reference.md"))
        .content()
        .contains("Content-Security-Policy: " + policy + "\n");
  }

  @Test
  void a_page_without_enough_installations_says_so() throws Exception {
    assertThat(
            Page.html(
                new Figures(
                    DAY,
                    new Threshold(MIN_GROUP),
                    null,
                    List.of(),
                    null,
                    List.of(),
                    null,
                    new Knowledge(null, null))))
        .contains("Too few installations to publish");
  }

  @Test
  void detectsRequestsToOtherHosts() throws Exception {
    // Bound, but without a listener, so that nobody can answer there.
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var other = "http://127.0.0.1:" + closed.getLocalPort();
      var page = temporary.resolve("asks.html");
      Files.writeString(page, "<img src='" + other + "/x.png'>");
      assertThat(new Browser(temporary).visit(page.toUri()).hosts()).containsExactly(other);
    }
  }

  @Test
  void a_chart_can_be_saved_as_a_table_without_formulas_and_as_a_picture() throws Exception {
    var rows =
        List.of(
            inInstallations(bar("=1+1", 60, 100), 25),
            inInstallations(bar("a, \"b\"", 20, 100), 20),
            inInstallations(bar("3.10", 20, 100), 20));
    var chart = bars("version", Role.VERSION, rows);

    var dom = dom(product("Kafka", List.of(), List.of(), chart), FOLLOW);

    assertThat(dom.substring(dom.indexOf("<pre id=\"saved\">")))
        .contains(
            "kafka-version.csv: data:text/csv;charset=utf-8,value,nodes,percent of nodes,installations")
        .contains("'=1+1,60,60,25", "'3.10,20,20,20")
        .contains("\"a, \"\"b\"\"\",20,20,20")
        .contains("kafka-version.svg: data:image/svg+xml;charset=utf-8,&lt;svg");
  }

  @Test
  void a_version_has_one_color_and_one_place_in_all_charts() throws Exception {
    var bars = bars("version", Role.VERSION, List.of(bar("2.0", 20, 50), bar("1.0", 30, 50)));
    var stack =
        versions(
            List.of("1.0", "2.0"),
            List.of(Row.named("2026-11-27").with(figure(30)).with(figure(20))));
    var product =
        new ProductFigures(
            "kafka",
            "Kafka",
            DAY,
            figure(50),
            figure(0),
            List.of(),
            List.of(),
            List.of(bars, stack),
            List.of(),
            List.of(),
            List.of(),
            List.of("2.0", "1.0"),
            Map.of(),
            List.of(),
            List.of(),
            null,
            Counted.SERVERS,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of());

    assertThat(dom(product, COLORS))
        .contains("<title>bars #0072B2,#E69F00; lines 2.0=20,1.0=30 #0072B2,#E69F00</title>");
  }

  @Test
  void a_hidden_day_is_a_gap_and_the_legend_names_only_what_is_drawn() throws Exception {
    var rows =
        List.of(
            Row.named("2026-11-26").with(figure(40)).with(figure(21)).with(null),
            Row.named("2026-11-27").with(figure(40)).with(null).with(null));
    var chart = versions(List.of("1.0", "2.0", "3.0"), rows);

    assertThat(drawn(chart, "option.series.map(line => [line.name, line.data, !!line.stack])"))
        .isEqualTo("[[\"1.0\",[40,40],false],[\"2.0\",[21,null],false]]");
  }

  @Test
  void an_axis_of_percent_ends_at_100() throws Exception {
    var rows = List.of(Row.named("1").with(figure(97)));
    var chart =
        new Chart(
                Standard.SPREAD_OF_RELEASES,
                "",
                "",
                Kind.CURVE,
                Topic.OVER_TIME,
                Unit.PERCENT_OF_NODES)
            .with(Column.after(new Column("days", Role.NAME), Role.VERSION, List.of("1.0")), rows);

    assertThat(drawn(chart, "[...element.querySelectorAll('text')].map(text => text.textContent)"))
        .contains("\"100%\"")
        .doesNotContain("120");
  }

  @Test
  void uses_a_day_are_called_estimated_beside_their_bar() throws Exception {
    var rows = List.of(bar("Mail", 30, 60).with(figure(500)).with(null));

    assertThat(drawn(features(rows), "element.textContent")).contains("estimated 500 a day");
  }

  @Test
  void only_a_feature_without_users_reads_0_a_day() throws Exception {
    var rows =
        List.of(
            bar("Weekly", 30, 60).with(figure(0)).with(null),
            bar("Unused", 0, 60).with(figure(0)).with(null));
    var chart = features(rows);

    assertThat(drawn(chart, "[...element.querySelectorAll('text')].map(text => text.textContent)"))
        .contains("\"50%\"")
        .containsOnlyOnce("estimated 0 a day");
    assertThat(
            drawn(
                chart,
                "[...document.querySelectorAll('[data-table] td:nth-child(4)')].map(cell => cell.textContent)"))
        .isEqualTo("[\"\",\"0\"]");
  }

  @Test
  void the_bars_of_a_field_named_versions_are_drawn_and_found_apart_from_the_chart_over_time()
      throws Exception {
    var lines = versions(List.of("1.0"), List.of(Row.named("2026-11-27").with(figure(30))));
    var bars = bars("versions", Role.NAME, List.of(bar("some", 30, 30)));
    var product =
        product("Kafka", List.of(), List.of(), lines)
            .withCharts(List.of(lines, bars), List.of(), List.of());
    var script =
        """
        <script>
        location.hash = '#kafka/all';
        dispatchEvent(new Event('hashchange'));
        document.title = [...document.querySelectorAll('.drawing')]
          .map(each => echarts.getInstanceByDom(each).getOption().series[0].type);
        </script>
        """;

    var search =
        """
        <script>
        location.hash = '#kafka?find=some';
        dispatchEvent(new Event('hashchange'));
        document.title = [...document.querySelectorAll('.drawing')].map(each => each.checkVisibility());
        </script>
        """;

    assertThat(dom(product, script)).contains("<title>line,bar</title>");
    assertThat(dom(product, search)).contains("<title>false,true</title>");
  }

  private static Chart features(List<Row> rows) {
    return new Chart(Standard.FEATURES, "", "", Kind.SHARES, Topic.FEATURES, Unit.NODES)
        .with(Column.ofShares("feature", Unit.NODES, Column.USES_A_DAY), rows);
  }

  /** Draws a chart, and returns the JSON of an expression about its element or its option. */
  private String drawn(Chart chart, String expression) throws Exception {
    var script =
        """
        <script>
        location.hash = '#kafka/all';
        dispatchEvent(new Event('hashchange'));
        const element = document.querySelector('.drawing');
        const option = echarts.getInstanceByDom(element).getOption();
        document.title = JSON.stringify(%s);
        </script>
        """
            .formatted(expression);
    var dom = dom(product("Kafka", List.of(), List.of(), chart), script);
    return between(dom, "<title>", "</title>").substring("<title>".length());
  }

  @Test
  void a_word_without_a_space_cannot_widen_the_page() throws Exception {
    var word = "word".repeat(50);
    var chart = bars(word, Role.NAME, List.of(bar(word, 30, 30)));
    var headline = new Headline(Headline.Kind.INSTALLATIONS, figure(30), word, word);
    assertThat(dom(product(word, List.of(headline), List.of(word), chart), MEASURE))
        .containsPattern("<title>(\\d+) in \\1</title>");
  }

  private static ProductFigures product(
      String name, List<Headline> headlines, List<String> changes, Chart chart) {
    return new ProductFigures(
        "kafka",
        name,
        DAY,
        figure(50),
        figure(0),
        headlines,
        changes,
        List.of(chart),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(),
        List.of(),
        null,
        Counted.SERVERS,
        null,
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** The page of one product, after a script at its end has run. */
  private String dom(ProductFigures product, String script) throws Exception {
    var html =
        Page.html(
            new Figures(
                DAY,
                new Threshold(MIN_GROUP),
                null,
                List.of(product),
                null,
                List.of(),
                null,
                new Knowledge(null, null)));
    var page = temporary.resolve("page.html");
    // The library that draws the charts has a "</body>" of its own.
    Files.writeString(page, html.replace("</body>\n</html>", script + "</body></html>"));
    return new Browser(temporary).visit(page.toUri()).dom();
  }

  private static void requireNoSmallCell(JsonNode figures) {
    for (var product : figures.path("products")) {
      var totals = new HashSet<Long>();
      var tests = product.path("tests").asLong(0);
      assertThat(tests).as("tests").matches(count -> count == 0 || count >= MIN_GROUP);
      for (var chart : product.path("charts")) {
        var sum = 0L;
        for (var row : chart.path("rows")) {
          // The other columns of these charts, and the lines of uses, are no numbers of nodes.
          var ofNodes =
              chart.path("id").stringValue().startsWith("daily:")
                  ? 0
                  : chart.path("kind").stringValue().matches("SHARES|BARS") ? 1 : row.size();
          for (var cell :
              row.valueStream()
                  .skip(1)
                  .limit(ofNodes)
                  .filter(JsonNode::isIntegralNumber)
                  .toList()) {
            assertThat(cell.longValue()).as("%s", chart).isGreaterThanOrEqualTo(MIN_GROUP);
            sum += cell.longValue();
          }
        }
        for (var cell :
            chart.path("installations").valueStream().filter(JsonNode::isIntegralNumber).toList()) {
          assertThat(cell.longValue()).as("%s", chart).isGreaterThanOrEqualTo(MIN_GROUP);
          sum += cell.longValue();
        }
        if (!chart.path("installations").isEmpty()
            && chart.path("kind").stringValue().equals("BARS")
            && !chart.path("words").stringValue().contains("approximate")) {
          totals.add(sum);
        }
      }
      assertThat(totals)
          .as("each exact chart has all active installations, apart from rounded parts of clusters")
          .isNotEmpty()
          .allMatch(sum -> sum >= product.at("/headlines/0/number").longValue() - 1);
    }
  }

  /** The product as the page has it: with each chart, but for those that a tally's stands for. */
  private static JsonNode shown(String dom, JsonNode product) {
    var json = between(dom, "id=\"figures\">", "</script>").replaceFirst(".*?>", "");
    var shown =
        JsonMapper.shared()
            .readTree(json)
            .path("products")
            .valueStream()
            .filter(each -> each.path("id").equals(product.path("id")))
            .findFirst()
            .orElseThrow();
    assertThat(product.path("charts").findValuesAsString("id"))
        .filteredOn(id -> !shown.path("charts").findValuesAsString("id").contains(id))
        .allMatch(id -> id.matches("(transactions|logins|jobs)\\.\\w+|uses:all"));
    return shown;
  }

  private static void requireDrawn(String dom, JsonNode product) {
    for (var chart : product.path("charts")) {
      var id = chart.path("id").stringValue();
      var section =
          between(dom, "data-product=\"" + product.path("id").stringValue() + "\"", "</section>");
      var drawing = between(section, "data-chart=\"" + id + "\"", "<details");
      assertThat(drawing).as(id).contains("<svg").contains("<path");
    }
  }

  private static void requireTables(String dom, JsonNode product) {
    var section =
        between(dom, "data-product=\"" + product.path("id").stringValue() + "\"", "</section>");
    for (var chart : product.path("charts")) {
      var id = chart.path("id").stringValue();
      var table = between(section, "data-table=\"" + id + "\"", "</table>");
      var expected = new ArrayList<List<String>>();
      expected.add(texts(chart.path("headings")));
      chart.path("rows").forEach(row -> expected.add(texts(row)));
      var labels = texts(chart.path("labels"));
      for (var row = 0; row < labels.size(); row++) {
        expected.get(row + 1).set(0, number(labels.get(row)));
      }
      // The page puts the column of the newest version first.
      assertThat(columns(rows(table)))
          .as(id)
          .containsExactlyInAnyOrderElementsOf(columns(expected));
    }
  }

  private static List<List<String>> columns(List<List<String>> rows) {
    return IntStream.range(0, rows.getFirst().size())
        .mapToObj(at -> rows.stream().map(row -> row.get(at)).toList())
        .toList();
  }

  private static List<String> texts(JsonNode row) {
    var texts = new ArrayList<String>();
    row.forEach(cell -> texts.add(cell.isNull() ? "" : cell.asString()));
    return texts;
  }

  private static List<List<String>> rows(String table) {
    return ROW.matcher(table)
        .results()
        .map(
            row -> CELL.matcher(row.group(1)).results().map(cell -> number(cell.group(1))).toList())
        .toList();
  }

  private static String number(String cell) {
    return cell.matches("[0-9,]+") ? cell.replace(",", "") : cell;
  }

  private static String between(String text, String start, String end) {
    var from = text.indexOf(start);
    assertThat(from).as(start).isNotNegative();
    return text.substring(from, text.indexOf(end, from));
  }

  private static void screenshots(Browser browser, URI page) throws Exception {
    var to = Files.createDirectories(RunningCollector.TARGET.resolve("screenshots"));
    browser.screenshot(page, 1280, 2400, false, to.resolve("desktop.png"));
    browser.screenshot(page, 390, 2400, false, to.resolve("phone.png"));
    browser.screenshot(page, 1280, 2400, true, to.resolve("desktop-dark.png"));
  }
}
