package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.release.AsOf;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The view model of {@code services.html}, the table of an organization's own services. */
record ServicesView(Services all, Figures figures, List<ServiceRow> rows) {

  /**
   * A tile above the table of services, with the number of services that have one risk.
   *
   * @param unchecked the label for the number of services that could not be checked
   * @param isStale whether the downloaded data is out of date, in which case good news is not shown
   *     in green
   */
  record Top(
      String id, Services.RiskCounts answer, String words, String unchecked, boolean isStale) {

    String style() {
      if (answer.survey().isAllClear()) {
        return (isStale ? Tone.WARNING : Tone.CLEAR).style();
      }
      return (answer.survey().yes().isSomebody() ? Tone.BAD : Tone.UNKNOWN).style();
    }
  }

  static @Nullable ServicesView of(Figures figures) {
    var all = figures.services();
    if (all == null) {
      return null;
    }
    var staleSince = staleSince(figures.knowledge().advisories(), figures);
    var rows = new ArrayList<ServiceRow>();
    for (var service : all.list()) {
      for (var stack : service.stacks()) {
        rows.add(new ServiceRow(service.name(), stack, figures.made(), staleSince));
      }
    }
    return new ServicesView(all, figures, rows);
  }

  private static @Nullable LocalDate staleSince(@Nullable AsOf download, Figures figures) {
    return download != null && download.isStale(figures.made()) ? download.day() : null;
  }

  String data() {
    return Html.inScript(JsonMapper.shared().writeValueAsString(ServicesData.of(rows)));
  }

  List<Top> tops() {
    var knowledge = figures.knowledge();
    return all.count().isZero()
        ? List.of()
        : List.of(
            new Top(
                "exposed",
                all.exposed(),
                "with a known vulnerability",
                "not fully checked",
                staleSince(knowledge.advisories(), figures) != null),
            new Top(
                "unsupported",
                all.unsupported(),
                "out of support",
                "with an unknown end of support",
                staleSince(knowledge.support(), figures) != null));
  }

  /**
   * Returns the warning, shown if a search of the services finds nothing, that some or all software
   * was not checked for advisories. It names no libraries, because those differ between services.
   */
  String scope() {
    return rows.stream().allMatch(row -> row.checked().isEmpty() && !row.hasFindings())
        ? "No service was checked for advisories."
        : "Services may be affected all the same: each is checked only for the parts that its row names as checked.";
  }
}
