package dev.usagetelemetry.collector.figures.exposure;

import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Records;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the nodes of a product run. It leaves out no node, however short-lived. */
public final class Stacks {

  private record Running(
      String version, Components components, Stack.Some all, Stack.Some shortLived) {}

  private final String product;
  private final LocalDate day;
  private final List<Stack> all = new ArrayList<>();

  /**
   * Counts them. A cluster with two versions counts as a part of each.
   *
   * @param isShortLived as SQL
   * @param weight the fraction of an installation that a node is, as SQL; empty if that is unknown
   */
  public Stacks(Product product, NodesOfDay nodes, String isShortLived, Optional<String> weight)
      throws SQLException {
    this.product = product.id();
    this.day = nodes.day();
    var columns =
        "coalesce(version, ''), %3$s, count(*), sum(%1$s), count(*) FILTER (%2$s), sum(%1$s) FILTER (%2$s)"
            .formatted(weight.orElse("0"), isShortLived, Components.columns(product, nodes));
    for (var row :
        Records.of(Running.class, nodes.messages(), columns, "GROUP BY 1, 2, 3 ORDER BY 1, 2, 3")) {
      var versions = new HashMap<String, String>();
      row.components()
          .byKey()
          .forEach((key, version) -> versions.put(Products.idOfComponent(key), version));
      versions.put(product.id(), row.version());
      all.add(new Stack(Map.copyOf(versions), row.all(), row.shortLived()));
    }
  }

  String product() {
    return product;
  }

  LocalDate day() {
    return day;
  }

  List<Stack> all() {
    return all;
  }
}
