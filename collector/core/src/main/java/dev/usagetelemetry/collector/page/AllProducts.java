package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Inventory;
import dev.usagetelemetry.collector.figures.Inventory.Answer;
import dev.usagetelemetry.collector.figures.Inventory.Item;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The top of the page: what runs in the whole fleet, and what needs attention. */
final class AllProducts {

  private static final String OWN =
      "Nodes on %s, test installations included, and products that first reported today. Each"
          + " product defines <i>insecure</i>: for a web server, no TLS. Support comes from"
          + " <code>--versions</code>.";

  private static final String PUBLIC =
      "Sums of the charts below, for %s. What they hide counts as unknown, and products with too"
          + " few nodes are left out.";

  private static final String UNKNOWN = "<span class=\"soft\">unknown</span>";

  private final Figures figures;
  private final Inventory inventory;
  private final boolean isOwnFleet;

  /** Of the products that have a section, by their ids. */
  private final Map<String, String> names = new HashMap<>();

  private AllProducts(Figures figures, Inventory inventory) {
    this.figures = figures;
    this.inventory = inventory;
    this.isOwnFleet = figures.threshold().isOwnFleet();
    figures.products().forEach(product -> names.put(product.id(), product.name()));
  }

  /** Empty for a vendor with one product, whose own section says it all. */
  static String html(Figures figures) {
    var inventory = figures.inventory();
    return inventory == null || (!figures.threshold().isOwnFleet() && figures.products().size() < 2)
        ? ""
        : new AllProducts(figures, inventory).html();
  }

  private String html() {
    var tables =
        "<div class=\"inventory\">%s<div>%s%s</div></div>\n<p class=\"soft note\">%s</p>\n"
            .formatted(
                servers(),
                java(),
                components(),
                (isOwnFleet ? OWN : PUBLIC).formatted(inventory.day()));
    return "<h2>All products</h2>\n<div class=\"headlines\">%s</div>\n%s%s"
        .formatted(
            headlines(), isOwnFleet ? tables : folded("Versions and Java", tables), byProduct());
  }

  private String byProduct() {
    var fleet = figures.fleet();
    return fleet == null
        ? ""
        : folded(
            "A row for each product",
            "<p>%s</p>\n<div class=\"scroll\" data-table=\"fleet\">%s</div>"
                .formatted(Html.escape(fleet.words()), Html.table(fleet)));
  }

  private static String folded(String summary, String html) {
    return "<details><summary>%s</summary>%s</details>\n".formatted(summary, html);
  }

  private String headlines() {
    var html =
        new StringBuilder(
            headline("nodes", inventory.nodes(), inventory.nodes().isOne() ? "node" : "nodes"));
    var unrecognized = inventory.unrecognized();
    if (unrecognized != null) {
      var percent = unrecognized.percentOf(inventory.nodes());
      html.append(
          headline("unrecognized", unrecognized, "not recognized<br>" + percent + "% of all"));
    } else if (isOwnFleet) {
      html.append(
          headline(
              "unrecognized",
              null,
              "not recognized<br>none has reported; see <code>unknown-servers</code>"));
    }
    for (var answer : inventory.answers()) {
      if (isOwnFleet || answer.yes() != null) {
        html.append(headline(answer.question().id(), answer.yes(), words(answer)));
      }
    }
    return html.toString();
  }

  private static String words(Answer answer) {
    var words =
        switch (answer.question()) {
          case INSECURE -> "insecure";
          case UNSUPPORTED -> "out of support";
          case UNSUPPORTED_COMPONENT -> "with a component out of support";
          case UNSUPPORTED_JAVA -> "on a Java out of support";
        };
    return answer.yes() == null || answer.unknown().isZero()
        ? words
        : words + "<br>unknown for " + answer.unknown() + " more";
  }

  private static String headline(String id, @Nullable Figure number, String html) {
    return "<p data-answer=\"%s\"><b>%s</b> %s</p>\n"
        .formatted(id, number == null ? UNKNOWN : number, html);
  }

  private String servers() {
    var rows = new ArrayList<List<String>>();
    for (var item : inventory.versions()) {
      if (item.inside() == null) {
        var support = support(item.support(), item.supportEnds());
        var nodes = item.nodes().toString();
        rows.add(
            isOwnFleet
                ? List.of(
                    name(item), version(item), text(item.java()), nodes, insecure(item), support)
                : List.of(name(item), version(item), nodes, support));
      }
    }
    return table(
        "versions",
        isOwnFleet
            ? List.of("product", "version", "Java", "nodes", "insecure", "support")
            : List.of("product", "version", "nodes", "support"),
        rows);
  }

  private String components() {
    var rows = new ArrayList<List<String>>();
    for (var item : inventory.versions()) {
      var inside = item.inside();
      if (inside != null) {
        rows.add(
            List.of(
                Html.escape(item.name()),
                text(item.version()),
                Html.escape(names.getOrDefault(inside, inside)),
                text(item.java()),
                item.nodes().toString(),
                support(item.support(), item.supportEnds())));
      }
    }
    var header = List.of("component", "version", "inside", "Java", "nodes", "support");
    return rows.isEmpty() ? "" : table("components", header, rows);
  }

  private String java() {
    var rows = new ArrayList<List<String>>();
    for (var java : inventory.java()) {
      rows.add(
          List.of(
              text(java.version()),
              java.nodes().toString(),
              java.nodes().percentOf(inventory.nodes()).toString(),
              support(java.support(), java.supportEnds())));
    }
    return table("java", List.of("Java", "nodes", "percent", "support"), rows);
  }

  private static String name(Item item) {
    return "<a href=\"#%s\">%s</a>"
        .formatted(Html.escape(item.product()), Html.escape(item.name()));
  }

  private static String version(Item item) {
    if (!Inventory.UNRECOGNIZED.contains(item.product())) {
      return text(item.version());
    }
    var version = item.version().equals(Inventory.UNKNOWN) ? "" : text(item.version()) + "<br>";
    return version + "<span class=\"soft\">not recognized</span>";
  }

  private static String text(@Nullable String value) {
    return value == null || value.equals(Inventory.UNKNOWN) ? UNKNOWN : Html.escape(value);
  }

  private static String insecure(Item item) {
    var insecure = item.insecure();
    if (insecure == null) {
      return UNKNOWN;
    }
    var unknown = Objects.requireNonNull(item.securityUnknown());
    return (insecure.isZero() ? "0" : alarming(insecure.toString()))
        + (unknown.isZero() ? "" : " <span class=\"soft\">(%s unknown)</span>".formatted(unknown));
  }

  private static String support(Support support, @Nullable LocalDate ends) {
    return switch (support) {
      case SUPPORTED -> ends == null ? "supported" : "until " + ends;
      case ENDED -> alarming(ends == null ? "ended" : "ended " + ends);
      case UNKNOWN -> UNKNOWN;
    };
  }

  private static String alarming(String html) {
    return "<strong>" + html + "</strong>";
  }

  /** Its cells are HTML already. */
  private static String table(String id, List<String> header, List<List<String>> rows) {
    return "<div class=\"scroll\" data-inventory=\"%s\"><table><thead>%s</thead><tbody>\n%s</tbody></table></div>\n"
        .formatted(
            id,
            row("th", header),
            rows.stream().map(cells -> row("td", cells)).collect(Collectors.joining()));
  }

  private static String row(String tag, List<String> cells) {
    return cells.stream()
        .map(cell -> "<%1$s>%2$s</%1$s>".formatted(tag, cell))
        .collect(Collectors.joining("", "<tr>", "</tr>\n"));
  }
}
