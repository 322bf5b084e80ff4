package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.BuiltInProducts;
import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.fleet.Truth;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Works with the page in a browser, by keyboard alone. */
@Tag("full")
class PageControlsIT {

  private static final String JAVA = "[data-name='trend:environment.javaVersion']";
  private static final String DAYS =
      "echarts.getInstanceByDom(document.querySelector(`%s .drawing`)).getOption().xAxis[0].data.length";
  private static final String IN_VIEW =
      "[...document.querySelectorAll('figure')].filter(each => each.checkVisibility()).map(each => each.dataset.name).join()";
  private static final String ABOVE_800 =
      "['.headline', '.count .drawing', '.attention', '.versions .drawing'].map(each => document.querySelector(each).getBoundingClientRect().bottom <= 800).join()";
  private static final String SERIOUS =
      "axe.run({resultTypes: ['violations']}).then(all => all.violations.filter(each => /serious|critical/.test(each.impact)).map(each => each.id + ' ' + each.nodes[0].html).join())";

  @TempDir static Path folder;
  private static Path schema;
  private static JobMq product;

  @BeforeAll
  static void storeAFleet() throws Exception {
    schema = Files.writeString(folder.resolve("job-mq.json"), JobMq.withDeprecations().toString());
    product = new JobMq(folder.resolve("data"), schema);
    Truth.ofStoredFleet(product, 400, JobMq.TODAY.minusDays(10), JobMq.TODAY);
  }

  @ParameterizedTest
  @CsvSource({"1280, light, 20", "390, dark, 1"})
  void period_search_and_links_work_and_axe_finds_nothing_serious(
      int width, String colors, int minGroup) throws Exception {
    var page = publish(minGroup);
    var pictures = Files.createDirectories(RunningCollector.TARGET.resolve("screenshots"));
    try (var tab = new Browser(Files.createDirectory(folder.resolve(colors))).open()) {
      tab.emulate(width, colors);
      tab.load(page);
      tab.screenshot(pictures.resolve(width + "-top.png"));
      tab.expect(DAYS.formatted("[data-name=installations]"), "10");
      if (width == 1280) {
        tab.expect(ABOVE_800, "true,true,true,true");
      }

      tab.tabTo("#period");
      tab.press("ArrowDown");
      tab.expect(DAYS.formatted("[data-name=installations]"), "7");

      tab.press("Tab", "x", "y", "z");
      tab.expect(
          "found.textContent + " + IN_VIEW,
          "Nothing found in JobMQ. The search knows only the titles, values and ids on this page.");
      tab.type("CVE-2020-1");
      tab.expect(
          "found.textContent + " + IN_VIEW,
          "Nothing found in JobMQ. Checked: JobMQ. "
              + (minGroup == 1
                  ? ""
                  : "An advisory that affects fewer than 20 installations is not listed. ")
              + "Java and other libraries are not checked.");
      tab.press("Escape", "J", "a", "v", "a");
      tab.expect(IN_VIEW, "who-is-exposed,environment.javaVersion,trend:environment.javaVersion");
      tab.tabTo(JAVA + " h3 a");
      tab.screenshot(pictures.resolve(width + "-search.png"));
      tab.press("Enter");
      tab.expect("location.hash", "#job-mq/trend:environment.javaVersion?days=7");

      tab.load(tab.evaluate("location.href"));
      tab.expect("document.activeElement.matches(`%s a`)".formatted(JAVA), "true");
      tab.expect(
          "Math.floor(document.activeElement.getBoundingClientRect().top / innerHeight)", "0");
      tab.expect(DAYS.formatted(JAVA), "7");
      tab.press("Tab", "Enter");
      tab.expect("document.querySelectorAll(`%s tbody tr`).length".formatted(JAVA), "7");
      tab.screenshot(pictures.resolve(width + "-link.png"));

      tab.load(page);
      tab.tabTo("header .about a");
      tab.press("Enter");
      tab.expect("document.activeElement.matches('.method[open] > summary')", "true");
      tab.load(page);
      tab.tabTo(".attention a");
      tab.press("Enter");
      tab.expect("document.activeElement.closest('figure').dataset.name", "who-is-exposed");

      tab.load(page + "#job-mq/all?days=%&find=");
      tab.expect(DAYS.formatted(JAVA), "10");
      tab.evaluate("document.querySelectorAll('details').forEach(each => each.open = true)");
      tab.expect("document.documentElement.scrollWidth <= innerWidth", "true");
      try (var axe = getClass().getResourceAsStream("/axe.min.js")) {
        tab.evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
      }
      assertThat(tab.evaluate(SERIOUS)).isEmpty();
    }
  }

  private static String publish(int minGroup) throws Exception {
    var records =
        Files.writeString(
            folder.resolve("osv.json"),
            Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=3.9.0"));
    var advisories =
        Osv.read("job-mq", records, BuiltInProducts.with(List.of(schema)), warning -> {});
    var figures =
        product.figures(
            Policies.withAdvisories(Policies.of(new Threshold(minGroup)), advisories), JobMq.TODAY);
    return Files.writeString(folder.resolve("index.html"), Page.html(figures)).toUri().toString();
  }
}
