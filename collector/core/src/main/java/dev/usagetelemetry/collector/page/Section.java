package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.suppression.Figure;
import java.util.List;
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

  String nodes() {
    return Words.nodes(product.nodes());
  }

  /** The nodes that the charts of the day leave out; null if there is none. */
  @Nullable Figure leftOut() {
    var tests = product.tests();
    return tests == null || tests.isZero() ? null : tests;
  }

  List<String> notes() {
    return pageNotes.atTheTop(product);
  }
}
