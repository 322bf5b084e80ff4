package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints a product to a PDF, and looks there for all that a reader can unfold on the screen. */
@Tag("full")
class PagePrintIT {

  private static final String OPEN_PARTS = "document.querySelectorAll('details[open]').length";

  /**
   * The texts outside of drawings. A row counts too, with the eight cells that a sheet has side by
   * side, since a number alone would be found anywhere.
   */
  private static final String TEXTS =
      """
      [...document.querySelectorAll('#kafka :is(h2, h3, p, li > a, th, td, tbody tr, .topic > summary), .method :is(dt, dd)')]
        .filter(each => !each.matches('.downloads, .collect, .advisories tr') && !each.closest('.table:not(.chosen) > .scroll'))
        .map(each => [...each.cells ?? [each]].slice(0, 8).map(part => part.textContent).join('').replace(/\\s/g, ''))
        .join('\\n')\
      """;

  @TempDir static Path data;
  @TempDir Path folder;

  @BeforeAll
  static void storeAFleet() throws Exception {
    RunningCollector.command(
        "fleet",
        "--products=kafka",
        "--nodes=400",
        "--days=10",
        "--to=" + data.resolve("days"),
        "--write-versions=" + data.resolve("versions.txt"));
    Files.writeString(
        data.resolve("osv.json"), Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=4.3.0"));
  }

  @ParameterizedTest
  @CsvSource({"1, 1280, '.table'", "20, 390, '[data-name=version] > .table'"})
  void the_printout_has_every_heading_cell_and_caveat(int minGroup, int width, String openedTables)
      throws Exception {
    RunningCollector.command(
        "publish",
        "--data=" + data.resolve("days"),
        "--to=" + folder.resolve("site"),
        "--min-group=" + minGroup,
        "--versions=" + data.resolve("versions.txt"),
        "--advisories=kafka=" + data.resolve("osv.json"),
        "--cross=configuration.insecure,environment.javaVersion");
    try (var tab = new Browser(folder).open()) {
      tab.emulate(width, "dark");
      tab.load(folder.resolve("site/index.html").toUri() + "#kafka");
      tab.evaluate(
          "document.querySelectorAll('%s').forEach(each => each.classList.toggle('chosen', each.open = true))"
              .formatted(openedTables));
      var openBefore = tab.evaluate(OPEN_PARTS);

      var pdf =
          Files.createDirectories(RunningCollector.TARGET.resolve("screenshots"))
              .resolve(minGroup + ".pdf");
      var printed = plain(tab.print(pdf));

      tab.expect(OPEN_PARTS, openBefore);
      tab.evaluate(
          "document.querySelectorAll('#kafka details:not(.table)').forEach(each => each.open = true)");
      tab.expect(
          "document.querySelectorAll('#kafka [data-name=all-crosses] table').length > 1", "true");
      var texts = tab.evaluate(TEXTS).lines().map(PagePrintIT::plain).toList();
      assertThat(texts).hasSizeGreaterThan(100).anyMatch(text -> text.contains("migratetokraft"));
      assertThat(texts.stream().filter(text -> !printed.contains(text)))
          .as("texts that the PDF lacks")
          .isEmpty();
      assertNothingSticksOutOnPaper(tab);
    }
  }

  /** A PDF's text also has what another card covers, so this measures the layout. */
  private static void assertNothingSticksOutOnPaper(Tab tab) throws Exception {
    // This is the width of A4 without its margins.
    tab.emulate(718, "light");
    tab.emulatePaper();
    tab.evaluate("dispatchEvent(new Event('beforeprint'))");
    tab.expect(
        """
        [...document.querySelectorAll('#kafka :is(table, svg)')].filter(each =>
          each.getBoundingClientRect().right > Math.min(718, each.closest('.card').getBoundingClientRect().right)
        ).map(each => each.closest('figure').dataset.name).join()\
        """,
        "");
  }

  /** Removes what differs on paper: line breaks, and the capital that begins a heading. */
  private static String plain(String text) {
    return text.replaceAll("[\\s\\h]", "").toLowerCase(Locale.ROOT);
  }
}
