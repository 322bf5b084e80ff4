package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.release.AsOf;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code services.html} shows: whom to call.
 *
 * @param advisoryLines the {@link AdvisoryList} that the rows refer to
 */
record ServicesView(
    Services all, Figures figures, List<ServiceRow> rows, List<String> advisoryLines) {

  /**
   * A number at the top.
   *
   * @param unchecked follows the number of those for which there is no answer
   * @param isStale whether the download behind the number is, so that no all-clear is green
   */
  record Top(String id, Services.Answer answer, String words, String unchecked, boolean isStale) {

    String style() {
      if (answer.survey().isAllClear()) {
        return (isStale ? Tone.WARNING : Tone.CLEAR).style();
      }
      return (answer.survey().yes().isSomebody() ? Tone.BAD : Tone.UNKNOWN).style();
    }
  }

  /** Returns null unless the fleet is one's own. */
  static @Nullable ServicesView of(Figures figures) {
    var all = figures.services();
    if (all == null) {
      return null;
    }
    var staleSince = staleSince(figures.knowledge().advisories(), figures);
    var advisories = new AdvisoryList();
    var rows = new ArrayList<ServiceRow>();
    for (var service : all.list()) {
      for (var stack : service.stacks()) {
        rows.add(
            new ServiceRow(
                service.name(),
                stack,
                advisories.add(stack.findings()),
                figures.made(),
                staleSince));
      }
    }
    return new ServicesView(all, figures, rows, advisories.lines());
  }

  private static @Nullable LocalDate staleSince(@Nullable AsOf download, Figures figures) {
    return download != null && download.isStale(figures.made()) ? download.day() : null;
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
   * What a search says if it finds nothing. It lists no parts, since a library that is checked in
   * one service may run unchecked in another.
   */
  String scope() {
    return rows.stream().allMatch(row -> row.checked().isEmpty())
        ? "No service was checked for advisories."
        : "Services may be affected all the same: each is checked only for the parts that its row names as checked.";
  }
}
