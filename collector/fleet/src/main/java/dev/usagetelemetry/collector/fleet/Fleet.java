package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A synthetic fleet of clusters and single servers that upgrade in waves, join and leave, plus
 * short-lived installations that run for some hours. The same seed and days always give the same
 * fleet.
 */
public final class Fleet {

  private final LocalDate last;
  private final List<Installation> installations;

  private Fleet(LocalDate last, List<Installation> installations) {
    this.last = last;
    this.installations = installations;
  }

  /**
   * Generates a fleet for the days from {@code first} to {@code last}.
   *
   * @param products the first product gets half of the nodes, the second half of the rest, and so
   *     on
   * @param nodes the number of nodes on the first day, not counting short-lived installations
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

  /** Returns the reports that the fleet's nodes send on a day. */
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
