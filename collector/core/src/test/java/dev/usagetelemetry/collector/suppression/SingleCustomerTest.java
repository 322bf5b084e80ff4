package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Customers.VERSIONS;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.suppression.Customers.Ids;
import dev.usagetelemetry.collector.suppression.Customers.Node;
import dev.usagetelemetry.collector.suppression.Customers.Published;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Publishes two fleets that differ only in the version and the settings of one customer. */
class SingleCustomerTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = 1)
  void both_have_equal_lines_and_sentences_and_no_bar_has_both_units(int seed) throws Exception {
    var one = fleet(seed, 0).publish(folder, 20);
    var other = fleet(seed, 1).publish(folder, 20);

    assertThat(lines(one).map(chart -> chart.path("id").asString()))
        .contains(
            "versions", "versions.spread", "advisories.spread", "trend:configuration.insecure");
    assertThat(lines(one).toList()).isEqualTo(lines(other).toList());
    assertThat(sentences(one)).isEqualTo(sentences(other));
    for (var published : List.of(one, other)) {
      for (var chart : published.product().path("charts")) {
        var hasNodes = chart.path("rows").valueStream().anyMatch(row -> row.get(1).isNumber());
        assertThat(hasNodes && !chart.path("installations").isEmpty()).as("%s", chart).isFalse();
      }
      assertThat(published.chart("version").path("installations")).hasSize(VERSIONS.size());
      assertThat(published.metrics())
          .doesNotContainPattern("group_nodes\\{.*\"version\"|_fleet_\\w+\\{");
      assertThat(published.figures().path("inventory").isNull()).isTrue();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("seeds")
  void so_it_is_with_more_seeds(int seed) throws Exception {
    both_have_equal_lines_and_sentences_and_no_bar_has_both_units(seed);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(2, 12);
  }

  /**
   * Each combination of values has a multiple of 20 installations, which is far from a step of the
   * rounding. The one customer has a combination that depends on the variant.
   */
  private static Customers fleet(int seed, int variant) {
    var random = new SplittableRandom(seed);
    var fleet = new Customers(random.nextBoolean() ? Ids.LINKED : Ids.STORED_KEYS);
    var usualSize = random.nextBoolean() ? 1 : 3;
    var kinds = new ArrayList<Node>();
    for (var version : VERSIONS) {
      for (var java : List.of(17, 21)) {
        for (var insecure : List.of(true, false)) {
          kinds.add(new Node(version, java, insecure));
          fleet.with(20 * random.nextInt(1, 3), nCopies(usualSize, kinds.getLast()));
        }
      }
    }
    var kind = random.nextInt(kinds.size()) + variant * random.nextInt(1, kinds.size());
    var nodes = nCopies(random.nextInt(1, 6), kinds.get(kind % kinds.size()));
    return random.nextBoolean() ? fleet.withNewcomer(nodes) : fleet.with(1, nodes);
  }

  private static Stream<JsonNode> lines(Published published) {
    return charts(published).filter(chart -> !chart.path("kind").asString().equals("BARS"));
  }

  private static List<JsonNode> sentences(Published published) {
    var words = charts(published).map(chart -> chart.path("words"));
    return Stream.concat(
            words,
            Stream.of(published.product().path("changes"), published.figures().path("notes")))
        .toList();
  }

  private static Stream<JsonNode> charts(Published published) {
    return Stream.of("charts", "trends")
        .flatMap(key -> published.product().path(key).valueStream());
  }
}
