package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.exposure.SupportHeadlines;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What {@code product.html} shows. */
record Section(Figures.ProductFigures product, PageNotes pageNotes) {

  boolean isUnrecognized() {
    return Inventory.UNRECOGNIZED.contains(product.id());
  }

  @Nullable CanWeRemoveIt removals() {
    return product.deprecations().isEmpty()
        ? null
        : new CanWeRemoveIt(product.deprecations(), pageNotes);
  }

  @Nullable WhoIsExposed exposed() {
    var exposure = product.exposure();
    return exposure == null ? null : new WhoIsExposed(exposure);
  }

  List<Topic> topics() {
    return Topic.of(product, pageNotes);
  }

  boolean hasCrosses() {
    return !product.crosses().isEmpty();
  }

  /** Null if they are of too few installations. */
  @Nullable String nodes() {
    var nodes = product.nodes();
    return nodes == null ? null : Words.nodes(nodes);
  }

  List<String> notes() {
    return pageNotes.atTheTop(product);
  }

  boolean countsStarts() {
    return product.counted() == Counted.STARTS;
  }

  /** The headlines that call for action. */
  List<Headline> warnings() {
    return product.headlines().stream()
        .filter(
            each ->
                Set.of(Exposure.HEADLINE, SupportHeadlines.OWN, SupportHeadlines.WITH_COMPONENTS)
                    .contains(each.id()))
        .filter(each -> each.number() == null || !each.number().isZero())
        .sorted(Comparator.comparing(Headline::id))
        .toList();
  }

  List<Headline> otherHeadlines() {
    return product.headlines().stream().filter(each -> !warnings().contains(each)).toList();
  }

  List<ChartView> trends() {
    return product.trends().stream().map(chart -> ChartView.of(chart, product, pageNotes)).toList();
  }
}
