package dev.usagetelemetry.collector.suppression;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.suppression.Customers.Ids;
import dev.usagetelemetry.collector.suppression.Customers.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a vendor reads about clusters, whether ids link their nodes or not. */
@Tag("full")
class ClusteredProductsTest {

  private static final Node SAFE = new Node("1.2.0", 21, false);
  private static final Node RISKY = new Node("1.0.0", 21, true);
  private static final List<Node> ONE_RISKY_OF_THREE = List.of(SAFE, SAFE, RISKY);

  @TempDir Path folder;

  @Test
  void fifty_linked_clusters_with_one_risky_node_each_are_fifty_installations() throws Exception {
    var page =
        new Customers(Ids.LINKED)
            .with(50, ONE_RISKY_OF_THREE)
            .with(50, List.of(SAFE))
            .publish(folder, 20);

    assertThat(page.metrics())
        .containsPattern("group_installations.*\"version\",value=\"1.0.0\"} 50");
    assertThat(page.metrics()).containsPattern("group_installations.*insecure\",value=\"yes\"} 50");
    assertThat(page.text()).contains("50% of installations with a known vulnerability");
  }

  @Test
  void fifty_unlinked_clusters_with_one_risky_node_each_are_not_fewer_than_20() throws Exception {
    var page = new Customers(Ids.STORED_KEYS).with(50, ONE_RISKY_OF_THREE).publish(folder, 20);

    assertThat(page.text()).contains("some installations with a known vulnerability");
    assertThat(page.shares("version")).endsWith(";some installations");
    assertThat(page.shares("configuration.insecure")).endsWith(";some installations");
    assertThat(page.figures().findValues("fewerThan").stream().filter(JsonNode::isNumber))
        .isNotEmpty()
        .allMatch(limit -> limit.asInt() > 50);
  }

  @Test
  void the_words_for_a_hidden_group_do_not_tell_whether_the_only_cluster_is_in_it()
      throws Exception {
    var inside =
        new Customers(Ids.STORED_KEYS)
            .with(151, List.of(SAFE))
            .with(3, List.of(RISKY))
            .with(1, nCopies(24, RISKY));
    var outside =
        new Customers(Ids.STORED_KEYS)
            .with(150, List.of(SAFE))
            .with(4, List.of(RISKY))
            .with(1, nCopies(24, SAFE));

    var page = inside.publish(folder, 20);

    assertThat(page.text()).contains("installations with a known vulnerability");
    assertThat(page).isEqualTo(outside.publish(folder, 20));
  }

  @Test
  void workers_that_are_no_part_of_an_installation_keep_their_weight() throws Exception {
    var lagging = Stream.concat(Stream.of(SAFE), nCopies(9, RISKY).stream()).toList();
    var page =
        new Customers(Ids.ROLES)
            .with(100, lagging)
            .with(25, nCopies(10, RISKY))
            .with(25, nCopies(10, SAFE))
            .publish(folder, 20);

    assertThat(page.text()).containsPattern("7[67]% of nodes with a known vulnerability");
    assertThat(page.shares("version")).matches("2[34]%;7[67]%");
  }

  @Test
  void one_cluster_with_stored_keys_among_four_installations_is_one_of_four() throws Exception {
    var page =
        new Customers(Ids.STORED_KEYS)
            .with(3, List.of(SAFE))
            .with(1, nCopies(3, RISKY))
            .publish(folder, 1);

    assertThat(page.shares("version")).isEqualTo("3 of 4;1 of 4");
    assertThat(page.text()).contains("3 of 6 nodes with a known vulnerability");
    assertThat(page.chart("version").path("installationsPercent")).hasToString("[75.0,25.0]");
  }

  @Test
  void each_size_up_to_nine_has_its_bar_unless_the_message_has_rounded_it() throws Exception {
    var fleet = new Customers(Ids.LINKED);
    Stream.of(1, 2, 3, 5, 9, 12).forEach(size -> fleet.with(1, nCopies(size, SAFE)));
    fleet.with(
        1,
        nCopies(3, SAFE),
        coarse -> {
          coarse.put("uptime", "31.00:00:00").remove("environment");
          coarse.withObject("/configuration").put("clusterSize", 2);
        });

    assertThat(fleet.publish(folder, 1).chart("configuration.clusterSize").path("rows"))
        .map(row -> row.get(0).asString() + ": " + row.get(1))
        .containsExactly(
            "1: 1", "2: 2", "3: 3", "5: 5", "9: 9", "10 to 19: 12", "2 to 4, rounded: 3");
  }

  /** The one mixed cluster makes each count uncertain by ten of 151 installations. */
  @Test
  void a_bar_has_one_percentage_if_the_middle_of_its_range_is_within_five_points()
      throws Exception {
    var page =
        new Customers(Ids.LINKED)
            .with(45, List.of(RISKY))
            .with(105, List.of(SAFE))
            .with(1, ONE_RISKY_OF_THREE)
            .publish(folder, 20);

    assertThat(page.shares("version")).matches("7[0-4]%;3[0-4]%");
    assertThat(page.chart("version").has("installationsPercentAtMost")).isFalse();
  }
}
