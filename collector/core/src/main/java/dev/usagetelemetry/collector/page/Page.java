package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the figures as one HTML file: charts, each with a description and its table. The file
 * contains the chart library, so that a reader's browser contacts no other host.
 */
public final class Page {

  private static final List<String> SCRIPTS =
      List.of("echarts.js", "charts.js", "page.js", "services.js");

  /**
   * What {@code index.html} shows.
   *
   * @param data JSON that cannot end the element which it stands in
   */
  record View(
      String title,
      Figures figures,
      Threshold threshold,
      @Nullable ServicesView services,
      @Nullable AllProducts allProducts,
      List<Section> sections,
      String data,
      List<String> scripts) {
    List<String> gaps() {
      return PageNotes.gaps(figures);
    }

    List<String> stale() {
      return PageNotes.stale(figures);
    }

    boolean hasTabs() {
      return sections.size() > 1 || allProducts != null;
    }

    boolean countsStarts() {
      return sections.stream().anyMatch(Section::countsStarts);
    }

    boolean hasProducts() {
      return !sections.isEmpty();
    }
  }

  private Page() {}

  /** The figures as data. */
  public static String json(Figures figures) {
    return JsonMapper.shared().writeValueAsString(figures) + "\n";
  }

  /** The scripts read the services from their table, and a second copy would double the page. */
  private static Figures withoutServices(Figures all) {
    return new Figures(
        all.made(),
        all.threshold(),
        all.fleet(),
        all.products(),
        all.inventory(),
        all.notes(),
        null,
        all.knowledge());
  }

  /** The figures as a page. */
  public static String html(Figures all) {
    var figures = PageCharts.of(all);
    var sections =
        figures.products().stream()
            .map(product -> Section.of(figures, product))
            .sorted(Comparator.comparing(Section::isUnrecognized))
            .toList();
    return Html.page(
        "index.html",
        new View(
            "Usage telemetry",
            figures,
            figures.threshold(),
            ServicesView.of(figures),
            AllProducts.of(figures),
            sections,
            json(withoutServices(figures)).strip().replace("<", "\\u003c"),
            SCRIPTS.stream().map(Html::resource).toList()));
  }
}
