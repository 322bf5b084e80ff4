package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Generates the synthetic installations of a product: initial, joining and short-lived ones. */
final class InstallationGenerator {

  /**
   * The usual sizes of an installation, in nodes, for a product that has clusters. One is drawn at
   * random.
   */
  private static final List<Integer> SIZES = List.of(1, 1, 1, 1, 1, 1, 1, 1, 2, 3, 3, 3, 5, 7);

  private static final int MAX_SIZE = 40;
  private static final double LARGE_SHARE = 0.01;

  private static final double MEAN_LIFE_DAYS = 1_000;

  private static final double MEAN_AGE_DAYS = 300;

  /** The average number of long-lived installations that join each day, per initial node. */
  private static final double JOIN_RATE = 0.001;

  /** The average number of short-lived installations on a working day, per initial node. */
  private static final double SHORT_LIVED_RATE = 0.015;

  private static final double SHORT_LIVED_WEEKEND_RATE = 0.003;

  private final Product product;
  private final long seed;
  private final LocalDate first;
  private final List<SyntheticRelease> releases;
  private final List<Installation> installations = new ArrayList<>();

  private InstallationGenerator(Product product, long seed, LocalDate first, LocalDate last) {
    this.product = product;
    this.seed = SeededRandom.bits(seed, product.id().hashCode());
    this.first = first;
    this.releases = SyntheticRelease.of(product.id(), last);
  }

  /**
   * Generates a product's installations for the days from {@code first} to {@code last}, inclusive.
   *
   * @param nodes the initial number of nodes, before any installation joins
   */
  static List<Installation> of(
      Product product, int nodes, long seed, LocalDate first, LocalDate last) {
    var population = new InstallationGenerator(product, seed, first, last);
    population.settle(nodes);
    for (var day = first; !day.isAfter(last); day = day.plusDays(1)) {
      population.add(day, nodes * JOIN_RATE, true);
      var isWeekend = day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) >= 0;
      population.add(day, nodes * (isWeekend ? SHORT_LIVED_WEEKEND_RATE : SHORT_LIVED_RATE), false);
    }
    return List.copyOf(population.installations);
  }

  /** Adds the initial installations, with exactly {@code nodes} nodes in total. */
  private void settle(int nodes) {
    var missing = nodes;
    for (var number = 0; missing > 0; number++) {
      var chance = SeededRandom.bits(seed, number);
      var since = 1 + (long) SeededRandom.wait(MEAN_AGE_DAYS, chance, 0);
      var until = (long) SeededRandom.wait(MEAN_LIFE_DAYS, chance, 1);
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
    var chances = SeededRandom.bits(seed, (stays ? -1L : -1_000_000L) - day.toEpochDay());
    var count = (int) (expected + SeededRandom.of(chances, 0));
    for (var number = 1; number <= count; number++) {
      var chance = SeededRandom.bits(chances, number);
      var days = stays ? 1 + (long) SeededRandom.wait(MEAN_LIFE_DAYS, chance, 1) : 0;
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
    return SeededRandom.of(chance, 2) < LARGE_SHARE
        ? 10 + SeededRandom.below(MAX_SIZE - 10, chance, 3)
        : SIZES.get(SeededRandom.below(SIZES.size(), chance, 3));
  }
}
