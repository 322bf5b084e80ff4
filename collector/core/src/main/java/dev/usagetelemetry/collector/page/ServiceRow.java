package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.figures.services.Services.Part;
import dev.usagetelemetry.collector.release.Support;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of services. Each of its two verdicts is bad, clear or not checked, and names
 * the parts that it is about.
 *
 * @param staleSince the day of the advisories if they are stale
 */
record ServiceRow(
    @Nullable String service,
    Services.Stack stack,
    LocalDate today,
    @Nullable LocalDate staleSince) {

  /** An end of support is announced this many days ahead, as in the notices. */
  private static final int SOON = 90;

  /** A report is due daily, and the last one may be of yesterday. */
  private static final int SILENT_AFTER_DAYS = 2;

  /**
   * A verdict.
   *
   * @param detail what else was looked at; may be empty
   */
  record Cell(Tone tone, String verdict, String detail) {}

  private Stream<Part> software() {
    return Stream.of(List.of(stack.product()), stack.components(), stack.unreported())
        .flatMap(List::stream);
  }

  private static String names(Stream<Part> parts, Predicate<Part> which) {
    return parts.filter(which).map(Part::name).distinct().collect(joining(", "));
  }

  private String withSupport(Predicate<Part> which) {
    return names(Stream.concat(software(), Stream.of(stack.java())), which);
  }

  private static String labeled(String label, String names) {
    return names.isEmpty() ? "" : label + names;
  }

  Cell support() {
    var ended = withSupport(part -> part.support() == Support.ENDED);
    var undated = withSupport(part -> part.support() == Support.UNKNOWN);
    var next = stack.risk().nextEnd();
    var isEnding = next != null && !next.isAfter(today.plusDays(SOON));
    var ending = withSupport(part -> isEnding && Objects.equals(next, part.supportEnds()));
    if (!ended.isEmpty()) {
      return new Cell(Tone.BAD, "ended: " + ended, labeled("ends on " + next + ": ", ending));
    } else if (isEnding) {
      return new Cell(
          Tone.WARNING, "ends on " + next, ending + labeled("; no dates for ", undated));
    } else if (!undated.isEmpty()) {
      return new Cell(Tone.UNKNOWN, "unknown", "no dates for " + undated);
    }
    return new Cell(Tone.CLEAR, "supported", "");
  }

  Cell advisories() {
    var risk = stack.risk();
    var count = risk.advisories();
    var severity = risk.severity();
    var unchecked =
        labeled("not checked: ", names(software(), part -> part.verdict() == Verdict.UNKNOWN));
    if (count != null && severity != null) {
      var more = count.isOne() ? "" : " (" + count + " in all)";
      var tone = severity == Severity.MEDIUM || severity == Severity.LOW ? Tone.WARNING : Tone.BAD;
      var where =
          labeled("in ", stack.findings().get(0).artifacts().stream().limit(1).collect(joining()));
      var detail =
          Stream.of(where, unchecked).filter(each -> !each.isEmpty()).collect(joining("; "));
      return new Cell(tone, WhoIsExposed.word(severity) + ": " + risk.worst() + more, detail);
    } else if (count == null) {
      return new Cell(Tone.UNKNOWN, unchecked, checked());
    }
    return staleSince == null
        ? new Cell(Tone.CLEAR, "none known", checked())
        : new Cell(Tone.WARNING, "none known on " + staleSince, checked());
  }

  String checked() {
    return labeled("checked: ", checkedParts().collect(joining(", ")));
  }

  /** The names of the parts that were held against advisories. */
  Stream<String> checkedParts() {
    return software().filter(part -> part.verdict() != Verdict.UNKNOWN).map(Part::name).distinct();
  }

  boolean isAllChecked() {
    return software().noneMatch(part -> part.verdict() == Verdict.UNKNOWN);
  }

  /** A line for each advisory with all its ids, so that a search for any of them finds the row. */
  String findings() {
    return stack.findings().stream().map(ServiceRow::line).collect(joining("\n"));
  }

  private static String line(Advisory advisory) {
    return Stream.concat(Stream.of(advisory.id()), advisory.aliases().stream())
            .collect(joining(" "))
        + ", "
        + WhoIsExposed.word(advisory.severity())
        + labeled(", in ", String.join(" ", advisory.artifacts()));
  }

  boolean isSilent() {
    return stack.lastDay().plusDays(SILENT_AFTER_DAYS).isBefore(today);
  }
}
