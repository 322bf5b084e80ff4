package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.release.Support;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code services.html} shows: whom to call. */
record ServicesView(Services all) {
  /** A number at the top. */
  record Top(String id, Services.Answer answer, String words) {
    boolean isAlarming() {
      return answer.yes() != null && !answer.yes().isZero();
    }
  }

  /** A row of the table. */
  record Line(@Nullable String service, Services.Stack stack) {
    AllProducts.Cell support() {
      var ended =
          Stream.of(List.of(stack.product()), stack.components(), List.of(stack.java()))
              .flatMap(List::stream)
              .filter(part -> part.support() == Support.ENDED)
              .map(Services.Part::name)
              .toList();
      return ended.isEmpty()
          ? AllProducts.Cell.of(stack.risk().support(), null)
          : new AllProducts.Cell("ended: " + String.join(", ", ended), false, true);
    }

    AllProducts.Cell advisories() {
      var risk = stack.risk();
      var count = risk.advisories();
      if (count == null || risk.severity() == null) {
        return AllProducts.Cell.of(count == null ? null : "none known");
      }
      var severity = risk.severity() == Severity.UNKNOWN ? "unrated" : risk.severity().word();
      return new AllProducts.Cell(
          severity + ": " + risk.worst() + (count.isOne() ? "" : " (" + count + " in all)"),
          false,
          true);
    }

    /** They are in the table, so that a search for any advisory finds its services. */
    String furtherAdvisories() {
      return stack.advisoryIds().stream().skip(1).collect(joining(" "));
    }

    AllProducts.Cell java() {
      return AllProducts.Cell.of(stack.java().version());
    }
  }

  List<Top> tops() {
    return all.count().isZero()
        ? List.of()
        : List.of(
            new Top("exposed", all.exposed(), "exposed"),
            new Top("unsupported", all.unsupported(), "out of support"));
  }

  List<Line> lines() {
    return all.list().stream()
        .flatMap(each -> each.stacks().stream().map(stack -> new Line(each.name(), stack)))
        .toList();
  }
}
