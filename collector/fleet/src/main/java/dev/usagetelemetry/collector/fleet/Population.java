package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the synthetic installations of a product: those that exist from the start, those that
 * join later, and short-lived installations.
 */
final class Population {

  /** The distribution of installation sizes, in nodes. Most installations are a single server. */
  private static final List<Integer> SIZES = List.of(1, 1, 1, 1, 1, 1, 1, 1, 2, 3, 3, 3, 5, 7);

  private static final int LARGEST = 40;
  private static final double LARGE = 0.01;

  private static final double MEAN_LIFE = 1_000;

  private static final double MEAN_AGE = 300;

  /** The number of lasting installations that join each day, per node of the first day. */
  private static final double JOIN = 0.001;

  /** The number of short-lived installations on a working day, per node of the first day. */
  private static final double TEST = 0.015;

  private static final double TEST_ON_WEEKEND = 0.003;

  private final Product product;
  private final long seed;
  private final LocalDate first;
  private final List<SyntheticRelease> releases;
  private final List<Installation> installations = new ArrayList<>();

  private Population(Product product, long seed, LocalDate first, LocalDate last) {
    this.product = product;
    this.seed = Chance.bits(seed, product.id().hashCode());
    this.first = first;
    this.releases = SyntheticRelease.of(product.id(), last);
  }

  /**
   * Generates a product's installations for the days from {@code first} to {@code last}.
   *
   * @param nodes the number of nodes on the first day
   */
  static List<Installation> of(
      Product product, int nodes, long seed, LocalDate first, LocalDate last) {
    var population = new Population(product, seed, first, last);
    population.settle(nodes);
    for (var day = first; !day.isAfter(last); day = day.plusDays(1)) {
      population.add(day, nodes * JOIN, true);
      var isWeekend = day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) >= 0;
      population.add(day, nodes * (isWeekend ? TEST_ON_WEEKEND : TEST), false);
    }
    return List.copyOf(population.installations);
  }

  /**
   * Adds the installations that exist on the first day, with exactly {@code nodes} nodes in total.
   */
  private void settle(int nodes) {
    var missing = nodes;
    for (var number = 0; missing > 0; number++) {
      var chance = Chance.bits(seed, number);
      var since = 1 + (long) Chance.wait(MEAN_AGE, chance, 0);
      var until = (long) Chance.wait(MEAN_LIFE, chance, 1);
      var installation =
          new Installation(
              product,
              chance,
              Math.min(missing, size(chance)),
              first.toEpochDay() - since,
              first.toEpochDay() + until,
              releases);
      if (installation.exists(first)) {
        installations.add(installation);
        missing -= installation.size();
      }
    }
  }

  private void add(LocalDate day, double expected, boolean stays) {
    var chances = Chance.bits(seed, (stays ? -1L : -1_000_000L) - day.toEpochDay());
    var count = (int) (expected + Chance.of(chances, 0));
    for (var number = 1; number <= count; number++) {
      var chance = Chance.bits(chances, number);
      var days = stays ? 1 + (long) Chance.wait(MEAN_LIFE, chance, 1) : 0;
      installations.add(
          new Installation(
              product, chance, size(chance), day.toEpochDay(), day.toEpochDay() + days, releases));
    }
  }

  private int size(long chance) {
    var hasClusters =
        product.field("gossip").or(() -> product.field("cluster", "memberCount")).isPresent();
    if (!hasClusters) {
      return 1;
    }
    return Chance.of(chance, 2) < LARGE
        ? 10 + Chance.below(LARGEST - 10, chance, 3)
        : SIZES.get(Chance.below(SIZES.size(), chance, 3));
  }
}
