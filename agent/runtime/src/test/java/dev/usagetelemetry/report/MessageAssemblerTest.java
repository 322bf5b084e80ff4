package dev.usagetelemetry.report;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.report.MessageAssembler.Embedded;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageAssemblerTest {

  private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

  /** A server with one broken method. */
  @SuppressWarnings({"UnusedMethod", "unused"}) // called by reflection
  static final class Server {
    private final @Nullable String clusterId;

    Server(@Nullable String clusterId) {
      this.clusterId = clusterId;
    }

    int queues() {
      return 3;
    }

    int broken() {
      return Integer.parseInt("secret");
    }

    List<Integer> members() {
      return IntStream.range(0, 2800).boxed().toList();
    }

    String name() {
      return "not a version";
    }

    @Nullable String clusterId() {
      return clusterId;
    }
  }

  private static final String MESSAGE =
      """
      "version": { "version": "server.noSuchMethod()" },
      "named": { "version": "server.name()" },
      "queues": { "count": { "count": "server.queues()" }, "gone": { "count": "server.gone" } },
      "jobs": { "count": { "count": "server.queues()" }, "late": { "count": "server.broken()" } },
      "nothing": { "gone": { "count": "server.gone" } },
      "cluster": { "nodeId": { "id": "1" }, "leaderId": { "id": "server.gone", "else": "zero" } }
      """;

  @Test
  void leaves_out_only_the_fields_that_fail_and_says_why() throws Exception {
    var report = assembler(new Server(null), MESSAGE).report(Occasion.MESSAGE);
    assertThat(report.leftOut())
        .containsOnly(
            Map.entry("named", "was text that is not a version"),
            Map.entry("jobs.late", "server.broken() threw java.lang.NumberFormatException"));
    assertThat(report.message().parts().keySet())
        .containsExactly("uptime", "cluster", "environment", "queues", "jobs");
    assertThat(MessageJson.indented(report.message()))
        .contains("\"uptime\": \"00:01:11.0115732\"")
        .contains("\"leaderId\": \"00000000-0000-0000-0000-000000000000\"")
        .doesNotContain("secret")
        .doesNotContain("gone");
  }

  @Test
  void a_preview_names_every_absent_field_and_section_and_each_skipped_operand() throws Exception {
    var message =
        """
        "nothing": { "gone": { "count": "server.gone" } },
        "gossip": { "members": "server.members()", "id": "it", "state": { "it = server.leader": "Leader" } },
        "some": {
          "sum": { "count": "sum(server.queues(), server.topics)" },
          "or": { "flag": "server.tls or server.queues() > 1" },
          "case": { "token": { "server.large": "Large", "server.queues() > 1": "Small" } },
          "each": { "count": "server.members()[where it = 0 or it.gone]" },
          "unneeded": { "flag": "server.queues() > 1 or server.later" }
        }
        """;

    var report = assembler(new Server("prod"), message).report(Occasion.PREVIEW);

    assertThat(report.absent())
        .containsOnlyKeys(
            "nothing",
            "nothing.gone",
            "gossip",
            "operand server.topics",
            "operand server.tls",
            "operand server.large",
            "operand it = 0 or it.gone",
            "pseudonymKey")
        .containsEntry("operand server.topics", "was skipped, since it has no value");
    assertThat(report.absent().get("pseudonymKey"))
        .contains("at each start")
        .doesNotContain("prod");
  }

  @Test
  void a_preview_names_the_key_only_until_the_key_has_a_value() throws Exception {
    var forming = assembler(new Server(null), MESSAGE).report(Occasion.PREVIEW);
    var formed =
        assembler(new Server("cd267c30-8321-46b8-aeae-75b6d63e210e"), MESSAGE)
            .report(Occasion.PREVIEW);

    assertThat(forming.absent().get("pseudonymKey")).contains("no value", "only for this process");
    assertThat(formed.absent()).doesNotContainKey("pseudonymKey");
  }

  @Test
  void a_uuid_from_a_name_is_no_key() throws Exception {
    var key = UUID.nameUUIDFromBytes(new byte[] {1}).toString();

    assertThat(nodeId(assembler(new Server(key), MESSAGE)))
        .isNotEqualTo(nodeId(assembler(new Server(key), MESSAGE)));
  }

  /** Endpoints accept 64 KiB. All nodes name the same members, so that they can be compared. */
  @Test
  void a_message_has_at_most_a_thousand_members_and_says_so() throws Exception {
    var gossip =
        """
        "gossip": {
          "members": "server.members()",
          "id": "it",
          "state": { "it is java.lang.Integer": "Alive" }
        }
        """;
    var report = assembler(new Server("q7Zr0bVxTn2yKd8uWm4Hgw"), gossip).report(Occasion.MESSAGE);
    var members = (MessagePart.Members) report.message().parts().get("gossip");
    assertThat(requireNonNull(members).states()).hasSize(1000);
    assertThat(report.leftOut())
        .containsOnly(Map.entry("gossip", "1800 of 2800 members: a message has at most 1000"));
    assertThat(MessageJson.compact(report.message()).length()).isLessThan(64 * 1024);
    var another = assembler(new Server("q7Zr0bVxTn2yKd8uWm4Hgw"), gossip).report(Occasion.MESSAGE);
    assertThat(another.message().parts().get("gossip")).isEqualTo(members);
  }

  @Test
  void a_public_cluster_id_is_no_key() throws Exception {
    var one = nodeId(assembler(new Server("5L6g3nShT-eMCtK--X86sw"), MESSAGE));
    assertThat(nodeId(assembler(new Server("5L6g3nShT-eMCtK--X86sw"), MESSAGE))).isNotEqualTo(one);
    assertThat(String.valueOf(one)).contains("-8efe-befe-");
  }

  @Test
  void only_nodes_of_the_same_cluster_share_pseudonyms() throws Exception {
    var one = nodeId(assembler(new Server("q7Zr0bVxTn2yKd8uWm4Hgw"), MESSAGE));
    assertThat(nodeId(assembler(new Server("q7Zr0bVxTn2yKd8uWm4Hgw"), MESSAGE))).isEqualTo(one);
    assertThat(nodeId(assembler(new Server("aNotherCluster-CtK--X86"), MESSAGE))).isNotEqualTo(one);
  }

  @Test
  void without_a_random_cluster_id_each_process_has_its_own_pseudonyms() throws Exception {
    var assembler = assembler(new Server(null), MESSAGE);
    assertThat(nodeId(assembler)).isEqualTo(nodeId(assembler));
    assertThat(nodeId(assembler(new Server(null), MESSAGE))).isNotEqualTo(nodeId(assembler));
    // Short ids can be guessed, so they are not used as a key.
    assertThat(nodeId(assembler(new Server("prod"), MESSAGE)))
        .isNotEqualTo(nodeId(assembler(new Server("prod"), MESSAGE)));
  }

  @Test
  void lists_versions_of_embedded_products_and_adds_component_sections() throws Exception {
    var container =
        inside(
            "a-container", "container", "\"version\": { \"version\": \"'1.2.3'\" }, \"jobs\": %s");
    var component =
        inside("a-pool", "component", "\"version\": { \"version\": \"'4.5'\" }, \"pools\": %s");
    var assembler =
        assembler(
            new Server(null),
            "\"version\": { \"version\": \"'9.9.9'\" }, \"queues\": { \"count\": { \"count\": \"3\" } }",
            List.of(container, component));
    var json = compact(assembler);
    assertThat(json)
        .contains("\"version\":\"9.9.9\"")
        .contains("\"components\":{\"aContainer\":\"1.2.3\",\"aPool\":\"4.5\"}")
        .contains("\"pools\":{\"count\":7}")
        .doesNotContain("jobs");
  }

  @Test
  void a_component_whose_version_cannot_be_read_has_the_mask_and_costs_no_other() throws Exception {
    var web = inside("web", "container", "\"version\": { \"version\": \"server.product()\" }");
    var pool = inside("pool", "component", "\"version\": { \"version\": \"'4.5'\" }");

    var report = assembler(new Server(null), "", List.of(web, pool)).report(Occasion.MESSAGE);

    assertThat(MessageJson.compact(report.message()))
        .contains("\"components\":{\"pool\":\"4.5\",\"web\":\"0.0.0\"}");
    assertThat(report.leftOut()).containsOnlyKeys("components.web");
  }

  /** A dash is a copy without a version, and a question mark one with a text that is none. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.10.1 3.9.2          | web:3.9.2,webCopy2:3.10.1                        | 2
          3.9.2 3.10.1 3.9.2    | web:3.9.2,webCopy2:3.10.1                        | 2
          3.9.2 4.0.0-ccs       | web:4.0.0-ccs,webCopy2:3.9.2                     | 2
          - 3.9.2 ?             | web:3.9.2,webCopy2:0.0.0                         | 2
          -                     | web:0.0.0                                        | 1
          4.0 3.0 2.0 1.0       | web:1.0,webCopy2:2.0,webCopy3:3.0,webCopy4:4.0   | 4
          5.0 4.0 3.0 2.0 1.0   | web:1.0,webCopy2:2.0,webCopy3:3.0,webCopy4:0.0.0 | 5
          """)
  void each_version_of_a_component_is_reported_and_the_one_that_may_be_oldest_has_its_key(
      String versions, String section, int checked) throws Exception {
    var assembler = assembler(new Server(null), "", copies("web", versions));

    assertThat(compact(assembler).replace("\"", "")).contains("components:{" + section + "}");
    assertThat(assembler.inside()).hasSize(checked);
  }

  @Test
  void a_component_whose_key_has_no_room_for_a_suffix_has_the_mask_for_several_versions()
      throws Exception {
    var id = "w".repeat(40);

    assertThat(compact(assembler(new Server(null), "", copies(id, "1.0 2.0"))))
        .contains("\"components\":{\"" + id + "\":\"0.0.0\"}");
  }

  private static List<Embedded> copies(String id, String versions) throws Exception {
    var copies = new ArrayList<Embedded>();
    for (var version : versions.split(" ", -1)) {
      var expression = version.equals("-") ? "server.missing" : "'" + version + "'";
      copies.add(inside(id, "framework", "\"version\": { \"version\": \"" + expression + "\" }"));
    }
    return copies;
  }

  @Test
  void the_servers_section_overrides_a_components() throws Exception {
    var component = inside("a-pool", "component", "\"queues\": %s");
    var assembler =
        assembler(
            new Server(null),
            "\"queues\": { \"count\": { \"count\": \"3\" } }",
            List.of(component));
    assertThat(compact(assembler)).contains("\"queues\":{\"count\":3}").doesNotContain(":7}");
  }

  /** Its only section has a count of 7. */
  private static Embedded inside(String id, String rank, String message) throws Exception {
    var profile =
        ProfileReader.read(
            """
            {
              "id": "%s", "product": "Inside", "rank": "%s",
              "capture": { "server": { "on": "exit of a.B.c()", "means": "started" } },
              "message": { %s }
            }
            """
                .formatted(id, rank, message.formatted("{ \"count\": { \"count\": \"7\" } }")));
    return new Embedded(
        profile, OneServer.readings(profile, profile), rank.equals("component"), false);
  }

  private static String compact(MessageAssembler assembler) {
    return MessageJson.compact(assembler.report(Occasion.MESSAGE).message());
  }

  private static @Nullable Value nodeId(MessageAssembler assembler) {
    var cluster =
        (MessagePart.Section) assembler.report(Occasion.MESSAGE).message().parts().get("cluster");
    return cluster == null ? null : cluster.fields().get("nodeId");
  }

  private static MessageAssembler assembler(Server server, String message) throws Exception {
    return assembler(server, message, List.of());
  }

  private static MessageAssembler assembler(Server server, String message, List<Embedded> inside)
      throws Exception {
    var profile =
        OneServer.profile(
            "\"pseudonymKey\": \"server.clusterId()\", \"message\": { %s }".formatted(message));
    return new MessageAssembler(
        profile,
        occasion -> OneServer.readings(profile, server),
        occasion -> inside,
        Duration.ofSeconds(71).plusNanos(11_573_200)::toNanos,
        CLOCK,
        new Detail(Precision.EXACT, Ids.PERIOD, "", false),
        SwallowedErrors.discarding());
  }
}
