package dev.usagetelemetry.collector.page;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Item;
import dev.usagetelemetry.collector.figures.inventory.Inventory.RiskCounts;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code inventory.html}, the section "All products": what runs in the whole
 * fleet, and what needs attention.
 */
record AllProducts(Figures figures, Inventory inventory) {

  record Top(RiskCounts answer) {

    String words() {
      return switch (answer.question()) {
        case EXPOSED -> "exposed to a known vulnerability";
        case INSECURE -> "insecure";
        case UNSUPPORTED -> "out of support";
        case UNSUPPORTED_COMPONENT -> "with a component out of support";
        case UNSUPPORTED_JAVA -> "on a Java out of support";
      };
    }
  }

  /**
   * The view model of {@code cell.html}: a table cell that may be styled as unknown or alarming.
   */
  record Cell(String text, boolean isUnknown, boolean isAlarming) {

    static Cell of(@Nullable String value) {
      var text = requireNonNullElse(value, Inventory.UNKNOWN);
      return new Cell(text, text.equals(Inventory.UNKNOWN), false);
    }

    static Cell of(Support support, @Nullable LocalDate ends) {
      return switch (support) {
        case SUPPORTED -> of(ends == null ? "supported" : "until " + ends);
        case ENDED -> new Cell(ends == null ? "ended" : "ended " + ends, false, true);
        case UNKNOWN -> of(null);
      };
    }
  }

  /**
   * A row of the table of versions.
   *
   * @param around for a component, the name of the product that contains it; otherwise empty
   */
  record Line(Item item, String around) {

    boolean isUnrecognized() {
      return Inventory.UNRECOGNIZED.contains(item.product());
    }

    Cell version() {
      return Cell.of(item.version());
    }

    Cell java() {
      return Cell.of(item.java());
    }

    Cell insecure() {
      var nodes = item.insecure();
      return nodes == null ? Cell.of(null) : new Cell(nodes.toString(), false, !nodes.isZero());
    }

    Cell support() {
      return Cell.of(item.support(), item.supportEnds());
    }
  }

  record JavaLine(Cell version, Figure nodes, Figure percent, Cell support) {}

  static @Nullable AllProducts of(Figures figures) {
    var inventory = figures.inventory();
    return inventory == null ? null : new AllProducts(figures, inventory);
  }

  Figure unrecognizedPercent() {
    return requireNonNull(inventory.unrecognized()).percentOf(inventory.nodes());
  }

  /**
   * Returns the tile for known vulnerabilities, which the page shows first, or null if no node was
   * checked against advisories.
   */
  @Nullable Top exposed() {
    return inventory.answers().stream()
        .filter(answer -> answer.question() == Inventory.Question.EXPOSED)
        .findAny()
        .map(Top::new)
        .orElse(null);
  }

  List<Top> tops() {
    return inventory.answers().stream()
        .filter(answer -> answer.question() != Inventory.Question.EXPOSED)
        .map(Top::new)
        .toList();
  }

  List<Line> servers() {
    return inventory.versions().stream()
        .filter(item -> item.inside() == null)
        .map(item -> new Line(item, ""))
        .toList();
  }

  List<Line> components() {
    var names = new HashMap<String, String>();
    figures.products().forEach(product -> names.put(product.id(), product.name()));
    return inventory.versions().stream()
        .filter(item -> item.inside() != null)
        .map(item -> new Line(item, names.getOrDefault(item.inside(), "")))
        .toList();
  }

  List<JavaLine> javas() {
    var percents =
        figures.threshold().percents(inventory.java().stream().map(Inventory.Java::nodes).toList());
    var lines = new ArrayList<JavaLine>();
    for (var java : inventory.java()) {
      var support = Cell.of(java.support(), java.supportEnds());
      lines.add(
          new JavaLine(Cell.of(java.version()), java.nodes(), percents.get(lines.size()), support));
    }
    return lines;
  }

  /** Returns the notes about products whose messages are missing. */
  List<String> notes() {
    var included = servers().stream().map(line -> line.item().product()).toList();
    return figures.products().stream()
        .flatMap(product ->
            PageNotes.of(figures, product)
                .inAllProducts(product, included.contains(product.id()))
                .stream())
        .toList();
  }

  @Nullable ChartView byProduct() {
    var fleet = figures.fleet();
    return fleet == null ? null : ChartView.of(fleet);
  }

  boolean countsStarts() {
    return figures.products().stream().anyMatch(each -> each.counted() == Counted.STARTS);
  }
}
