package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A synthetic fleet of clusters and single servers that join, upgrade and leave. The same arguments
 * always give the same fleet.
 */
public final class Fleet {

  private final LocalDate last;
  private final List<Installation> installations;

  private Fleet(LocalDate last, List<Installation> installations) {
    this.last = last;
    this.installations = installations;
  }

  /**
   * Generates a fleet for the days from {@code first} to {@code last}, inclusive.
   *
   * @param products each product gets half of the remaining nodes, and the last gets all that
   *     remain
   * @param nodes the initial number of nodes, before any installation joins
   */
  public static Fleet of(
      List<Product> products, int nodes, long seed, LocalDate first, LocalDate last) {
    var installations = new ArrayList<Installation>();
    var left = nodes;
    for (var at = 0; at < products.size(); at++) {
      var share = at == products.size() - 1 ? left : left - left / 2;
      installations.addAll(InstallationGenerator.of(products.get(at), share, seed, first, last));
      left -= share;
    }
    return new Fleet(last, installations);
  }

  public Stream<Report> reports(LocalDate day) {
    return running(day).flatMap(node -> node.reports(day.toEpochDay()).stream());
  }

  Stream<SyntheticNode> running(LocalDate day) {
    return installations.stream()
        .filter(installation -> installation.exists(day))
        .flatMap(Fleet::nodes);
  }

  private static Stream<SyntheticNode> nodes(Installation installation) {
    return IntStream.range(0, installation.size())
        .mapToObj(number -> new SyntheticNode(installation, number));
  }

  /** Returns the synthetic releases of a product, newest first. */
  public List<SyntheticRelease> releases(Product product) {
    return SyntheticRelease.of(product.id(), last);
  }
}
