package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a published page with a search, a link, a printer, a phone and a keyboard. */
@Tag("full")
class PageUseIT {

  private static final String FIGURES =
      "[...document.querySelectorAll('figure')].filter(each => each.checkVisibility()).map(each => each.dataset.name).join()";
  private static final String VERSIONS = "document.querySelector('#kafka [data-chart=versions]')";
  private static final String FITS = "document.documentElement.scrollWidth <= innerWidth";

  @TempDir static Path folder;
  private static String page;
  private static Tab tab;

  @BeforeAll
  static void publishAFleet() throws Exception {
    var data = folder.resolve("data");
    var versions = folder.resolve("versions.txt");
    var osv = Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=4.3.0");
    RunningCollector.command(
        "fleet", "--nodes=300", "--days=10", "--to=" + data, "--write-versions=" + versions);
    RunningCollector.command(
        "publish",
        "--data=" + data,
        "--to=" + folder.resolve("site"),
        "--min-group=1",
        "--versions=" + versions,
        "--advisories=kafka=" + Files.writeString(folder.resolve("osv.json"), osv),
        "--cross=configuration.insecure,environment.isKubernetes");
    page = folder.resolve("site/index.html").toUri().toString();
    tab = new Browser(folder).open();
  }

  @BeforeEach
  void load() throws Exception {
    tab.emulate(1280, "dark");
    tab.load(page + "#kafka");
  }

  @AfterAll
  static void closeTheBrowser() {
    tab.close();
  }

  private static String figuresFoundBy(String words) throws Exception {
    tab.load(page + "#kafka?find=" + words);
    return tab.evaluate(FIGURES);
  }

  @Test
  void a_version_is_one_word_and_headings_are_found() throws Exception {
    assertThat(figuresFoundBy("9.9.9")).isEmpty();
    assertThat(figuresFoundBy("4.3")).contains("versions").doesNotContain("environment.coreCount");
    assertThat(figuresFoundBy("vulnerability")).contains("who-is-exposed");
    assertThat(figuresFoundBy("trends")).contains("trend:environment.javaVersion");
    figuresFoundBy("support");
    tab.expect("document.querySelector('#kafka .attention').checkVisibility()", "true");
  }

  @Test
  void a_link_to_a_product_that_has_left_gets_a_note_and_marks_no_chart() throws Exception {
    tab.load(page + "#tomcat-old/version");

    assertThat(tab.evaluate("document.querySelector('main').innerText"))
        .startsWith("The product of this link, tomcat-old, is not on this page.");
    tab.expect("document.querySelectorAll('.linked').length + ' ' + scrollY", "0 0");
  }

  @Test
  void paper_gets_the_advisories_and_every_chart_in_dark_ink() throws Exception {
    tab.load(page + "#kafka/all");
    tab.emulatePaper();
    tab.mainThreadSeconds();

    tab.expect("document.querySelector('#kafka .advisories').checkVisibility()", "true");
    tab.expect(VERSIONS + ".querySelector('svg').getBoundingClientRect().height > 100", "true");
    tab.expect(
        "getComputedStyle(%s.querySelector('text')).fill".formatted(VERSIONS), "rgb(89, 99, 110)");
  }

  @Test
  void a_picture_that_is_saved_in_dark_mode_has_a_title_and_dark_ink_on_white() throws Exception {
    tab.load(page + "#kafka/versions");
    tab.evaluate("addEventListener('click', event => event.preventDefault())");
    var picture =
        tab.evaluate(
            "{ let link = document.querySelector('[download=\"kafka-versions.svg\"]'); link.click(); decodeURIComponent(link.href.split(',')[1]) }");
    tab.load(Files.writeString(folder.resolve("saved.svg"), picture).toUri().toString());

    assertThat(tab.evaluate("document.title")).startsWith("Apache Kafka: Versions");
    tab.expect(
        "[...new Set([...document.querySelectorAll('text')].map(each => getComputedStyle(each).fill))].sort().join()",
        "rgb(22, 27, 34),rgb(89, 99, 110)");
  }

  @Test
  void a_phone_shows_bars_tiles_and_the_list_of_fields_readably() throws Exception {
    tab.emulate(390, "light");
    tab.load(page + "#kafka/all");
    tab.expect(FITS, "true");
    tab.expect(
        """
        [...document.querySelectorAll('#kafka .drawing')].filter(each => {
          let chart = echarts.getInstanceByDom(each);
          return chart?.getOption().xAxis[0].show === false
            && chart.getModel().getComponent('grid').coordinateSystem.getRect().width < 70;
        }).map(each => each.dataset.chart).join()
        """,
        "");

    tab.load(page + "#all.products");
    tab.expect(
        "[...document.querySelectorAll('.tiles b .soft')].map(each => each.getClientRects().length).sort().at(-1)",
        "1");

    tab.load(page.replace("index.html", "what-we-collect/kafka.html"));
    tab.expect(FITS, "true");
    tab.expect(
        "[...document.querySelectorAll('td')].every(each => each.offsetWidth > 250 && each.getBoundingClientRect().right < 390)",
        "true");
    tab.click("main p a", "left");
    tab.expect("document.title", "Usage telemetry");
    tab.expect("document.querySelector('.view:not([hidden])').id", "kafka");
  }

  @Test
  void find_is_two_keys_away_from_the_choice_of_a_product() throws Exception {
    tab.load(page);
    tab.tabTo("nav [data-view=kafka]");
    tab.press("Enter");
    tab.expect("kafka.hidden", "false");
    tab.press("Tab", "Tab");

    tab.expect("document.activeElement.id", "search");
  }

  @Test
  void the_period_stays_in_sight_and_survives_a_link_as_the_legend_survives_it() throws Exception {
    tab.load(page + "#kafka/versions");
    var chart = "echarts.getInstanceByDom(%s)".formatted(VERSIONS);
    var first = tab.evaluate(chart + ".getOption().series[0].name");
    tab.evaluate(chart + ".dispatchAction({type: 'legendUnSelect', name: '%s'})".formatted(first));
    tab.evaluate("period.focus()");
    tab.press("ArrowDown");
    tab.expect(chart + ".getOption().xAxis[0].data.length", "7");
    tab.expect(chart + ".getOption().legend[0].selected['%s']".formatted(first), "false");

    tab.click("#kafka .attention a", "left");
    tab.expect("location.hash", "#kafka/who-is-exposed?days=7");
    tab.expect("scrollY > 300 && period.getBoundingClientRect().top > 0", "true");
  }

  @Test
  void each_cross_table_has_a_link_that_survives_a_reload() throws Exception {
    var second = "#kafka [data-name=all-crosses] figure + figure";
    tab.load(page + "#kafka/all-crosses");
    tab.click(second + " h3 a", "left");

    tab.load(tab.evaluate("location.href"));
    tab.expect(
        "document.querySelector('%s.linked table')?.checkVisibility()".formatted(second), "true");
  }

  @Test
  void a_phone_marks_each_table_that_is_cut_and_shows_the_newest_version_first() throws Exception {
    tab.emulate(390, "light");
    tab.load(page + "#kafka/all");
    tab.evaluate("document.querySelectorAll('#kafka details').forEach(each => each.open = true)");
    var box = "document.querySelector('#kafka [data-table=versions]')";
    var newest =
        tab.evaluate("document.querySelector('#kafka [data-table=version] td').textContent");

    tab.expect(box + ".querySelector('th + th').textContent", newest + " (nodes)");
    tab.expect(
        "getComputedStyle(%s, '::before').content".formatted(box), "\"Scroll sideways for more\"");
    tab.expect(
        """
        [...document.querySelectorAll('#kafka .scroll')].filter(each =>
          each.scrollWidth > each.clientWidth + 1 !== (getComputedStyle(each).maskImage !== 'none')).length\
        """,
        "0");
    tab.expect(
        "document.querySelector('#kafka [data-table=\"configuration.insecure\"]').className",
        "scroll");
    tab.expect("document.querySelector('#kafka .headline time').getClientRects().length", "1");
  }

  @Test
  void a_search_from_far_down_the_page_brings_its_results_into_view() throws Exception {
    tab.load(page + "#kafka/all");
    tab.evaluate("scrollTo(0, 6000); search.focus({preventScroll: true})");
    tab.type("configuration");

    tab.expect("/^\\d+ found/.test(found.textContent)", "true");
    tab.expect("found.getBoundingClientRect().top > 0", "true");
  }

  @Test
  void a_tables_sticky_heading_does_not_cover_the_focus() throws Exception {
    tab.load(page + "#all.products");

    tab.expect(
        """
        [...document.querySelectorAll('.inventory a')].reverse().filter(link => {
          link.focus();
          const box = link.getClientRects()[0];
          return document.elementFromPoint(box.x + 2, box.y + 2) !== link;
        }).length\
        """,
        "0");
  }

  @Test
  void a_plural_is_found_and_a_missing_version_gets_no_text_about_advisories() throws Exception {
    assertThat(figuresFoundBy("cores")).contains("environment.coreCount");
    figuresFoundBy("9.9.9");
    assertThat(tab.evaluate("found.textContent"))
        .contains("A rare version")
        .doesNotContain("Checked");
  }

  @Test
  void a_period_without_points_says_so_in_place_of_an_empty_frame() throws Exception {
    tab.load(page + "#kafka/versions");
    tab.evaluate(
        """
        Charts.figures.products.find(each => each.id === 'kafka').charts.find(each => each.id === 'versions')
          .rows.slice(-7).forEach(row => row.fill(null, 1));
        period.focus()\
        """);
    tab.press("ArrowDown");
    tab.expect(VERSIONS + ".innerText", "There are no figures for this period.");

    tab.evaluate("location.hash = '#kafka/versions?days=30'");
    tab.expect(
        VERSIONS
            + ".innerText.includes('no figures') + ' ' + "
            + VERSIONS
            + ".querySelectorAll('svg').length",
        "false 1");
  }

  @Test
  void an_empty_collector_says_where_to_send_messages_and_why_it_refused_one() throws Exception {
    try (var collector = RunningCollector.start(folder.resolve("empty"), "--min-group=1")) {
      collector.post("shop", "{}".getBytes(UTF_8));
      tab.load(collector.uri("/index.html#kafka").toString());

      assertThat(tab.evaluate("document.body.innerText"))
          .contains(
              "USAGE_TELEMETRY_ENDPOINT=" + collector.uri("/"), "refused with 404", "--schema")
          .containsPattern("Made at \\d\\d:\\d\\d UTC");
    }
  }
}
