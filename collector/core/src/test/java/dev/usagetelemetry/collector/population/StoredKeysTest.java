package dev.usagetelemetry.collector.population;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Counts servers that each have a key of their own, so that no two of them have the same pseudonym
 * for anything. All of them restart each day.
 */
@Tag("full")
class StoredKeysTest {

  private static final int DAYS = 4;

  @TempDir Path folder;

  private final Random random = new Random(1);

  /** The fields about a cluster that the profile has, besides the node's id. */
  private List<String> fields = List.of();

  /** Two single servers and a cluster of three, whose leader changes each day. */
  @ParameterizedTest
  @ValueSource(strings = {"size", "gossip", "size leaderId", "size gossip leaderId nodeState"})
  void a_cluster_that_states_its_size_or_its_members_counts_once(String signs) throws Exception {
    fields = List.of(signs.split(" ", -1));

    assertThat(headlines(this::twoSinglesAndACluster)).containsExactly("3 installations");
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaderId", "nodeState", "clusterId", "leaderId nodeState"})
  void other_signs_of_a_cluster_give_only_a_bound(String signs) throws Exception {
    fields = List.of(signs.split(" ", -1));

    assertThat(headlines(this::twoSinglesAndACluster).getFirst()).endsWith("or fewer at a time");
  }

  @Test
  void a_server_that_has_grown_into_a_cluster_still_counts_once() throws Exception {
    fields = List.of("size");

    assertThat(headlines(day -> cluster(10, day < 2 ? 1 : 3, day)))
        .containsExactly("1 installation");
  }

  /** Nothing tells whether the starts are those of one server, so most starts give a bound. */
  @ParameterizedTest
  @CsvSource({"3, 8 installations", "8, 13 installations or fewer at a time"})
  void five_servers_count_once_each_beside_the_starts_of_one_without_its_file(
      int starts, String headline) throws Exception {
    IntFunction<List<String>> messages =
        day -> {
          var all = new ArrayList<String>();
          for (var server = 1; server <= 5; server++) {
            all.addAll(cluster(10 * server, 1, day));
          }
          for (var start = 0; start < starts; start++) {
            var ofProcess = new UUID(random.nextLong() << 16 | 0x8efe, 0xbefeL << 48);
            all.add(message(ofProcess).toString());
          }
          return all;
        };

    assertThat(headlines(messages).getFirst()).isEqualTo(headline);
  }

  private List<String> twoSinglesAndACluster(int day) {
    var all = new ArrayList<>(cluster(10, 3, day));
    all.addAll(cluster(20, 1, day));
    all.addAll(cluster(30, 1, day));
    return all;
  }

  private List<String> cluster(int first, int size, int day) {
    var messages = new ArrayList<String>();
    var leader = first + day % size;
    for (var node = first; node < first + size; node++) {
      var message = message(pseudonym(node, node));
      var cluster = message.withObject("/cluster");
      for (var field : fields) {
        switch (field) {
          case "size" -> message.withObject("/configuration").put("clusterSize", size);
          case "leaderId" -> cluster.put(field, pseudonym(node, leader).toString());
          case "clusterId" -> cluster.put(field, pseudonym(node, 0).toString());
          case "nodeState" -> cluster.put(field, node == leader ? "Leader" : "Follower");
          default -> {
            for (var peer = first; peer < first + size; peer++) {
              message.withObject("/gossip").put(pseudonym(node, peer).toString(), "Alive");
            }
          }
        }
      }
      messages.add(message.toString());
    }
    return messages;
  }

  private static ObjectNode message(UUID node) {
    var message = JsonMapper.shared().createObjectNode();
    message.put("version", "1.0").put("uptime", "01:00:00");
    message.withObject("/cluster").put("nodeId", node.toString());
    return message;
  }

  private static UUID pseudonym(int key, int id) {
    return new UUID((long) key << 32 | 0x8000, Long.MIN_VALUE + id);
  }

  /** Returns the headlines about installations, without their dates. */
  private List<String> headlines(IntFunction<List<String>> ofDay) throws Exception {
    var product = new JobMq(folder.resolve("data"), schema());
    for (var day = 0; day < DAYS; day++) {
      product.store(JobMq.TODAY.minusDays(DAYS - day), ofDay.apply(day));
    }
    var policy = Policies.of(new Threshold(1), List.of(), false);
    return product.figures(policy, JobMq.TODAY).products().getFirst().headlines().stream()
        .filter(each -> !each.id().startsWith("versions"))
        .map(each -> each.number() + " " + each.words().replaceFirst(" from .*", ""))
        .toList();
  }

  private Path schema() throws Exception {
    var schema = JsonMapper.shared().readTree(JobMq.SCHEMA);
    schema.withObject("/$defs/ids").put("const", "process");
    schema.withObject("/$defs/key").put("const", "stored");
    var cluster = schema.withObject("/properties/cluster/properties");
    for (var id : List.of("leaderId", "clusterId")) {
      cluster.set(id, cluster.get("nodeId").deepCopy());
    }
    cluster.withObject("/nodeState").putArray("enum").add("Leader").add("Follower");
    cluster.retain(Stream.concat(Stream.of("nodeId"), fields.stream()).toList());
    if (fields.contains("size")) {
      schema.withObject("/properties/configuration/properties/clusterSize").put("type", "integer");
    }
    if (!fields.contains("gossip")) {
      schema.withObject("/properties").remove("gossip");
    }
    return Files.writeString(folder.resolve("job-mq.json"), schema.toString());
  }
}
