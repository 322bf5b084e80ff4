package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.services.Services;
import java.util.List;

/** What {@code services.html} shows: whom to call. */
record ServicesView(Services all, Figures figures) {
  /**
   * A number at the top.
   *
   * @param unchecked follows the number of those for which there is no answer
   */
  record Top(String id, Services.Answer answer, String words, String unchecked) {

    String style() {
      var yes = answer.yes();
      return (yes == null ? Tone.UNKNOWN : yes.isZero() ? Tone.CLEAR : Tone.BAD).style();
    }
  }

  List<Top> tops() {
    return all.count().isZero()
        ? List.of()
        : List.of(
            new Top("exposed", all.exposed(), "with a known vulnerability", "not fully checked"),
            new Top(
                "unsupported",
                all.unsupported(),
                "out of support",
                "with an unknown end of support"));
  }

  List<ServiceRow> rows() {
    var asOf = figures.knowledge().advisories();
    var staleSince = asOf != null && asOf.isStale(figures.made()) ? asOf.day() : null;
    return all.list().stream()
        .flatMap(
            each ->
                each.stacks().stream()
                    .map(stack -> new ServiceRow(each.name(), stack, figures.made(), staleSince)))
        .toList();
  }

  /** What a search says if it finds nothing, since an advisory may be of any other library. */
  String scope() {
    var rows = rows();
    var checked = rows.stream().flatMap(ServiceRow::checkedParts).distinct().sorted().toList();
    if (checked.isEmpty()) {
      return "No service was checked for advisories.";
    }
    return "Checked for advisories: %s%s. Java and other libraries are not checked."
        .formatted(
            String.join(", ", checked),
            rows.stream().allMatch(ServiceRow::isAllChecked)
                ? ""
                : ", except where a row says \"not checked\"");
  }
}
