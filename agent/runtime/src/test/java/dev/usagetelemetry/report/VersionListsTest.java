package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tallies by version, and listed names with their versions. */
class VersionListsTest {

  private static final String MESSAGE =
      """
      "message": {
        "clients": { "tally": "server[*].version()", "of": "version" },
        "plugins": {
          "versions": "server", "token": "it.name()", "version": "it.version()",
          "of": { "kafka-bridge": "Kafka", "audit": "Audit" }
        }
      }
      """;

  private record Thing(String name, String version) {}

  private static final List<Thing> THINGS =
      List.of(
          new Thing("kafka-bridge", "5.3.1-acme"),
          new Thing("audit", "10.0.0.7"),
          new Thing("payroll", "5.3.1"),
          new Thing("payroll", "5.3.1-SNAPSHOT"),
          new Thing("payroll", "192.168.0.1-SNAPSHOT"),
          new Thing("payroll", "192.168.0.2.Final"),
          new Thing("payroll", "johns-laptop"));

  @Test
  void only_versions_and_listed_names_leave() {
    assertThat(json(THINGS, Precision.EXACT))
        .contains(
            "\"clients\":{\"5.3.1\":2,\"5.3.1-SNAPSHOT\":1}",
            "\"plugins\":{\"Audit\":\"0.0.0\",\"Kafka\":\"5.3.1\"}");
  }

  @Test
  void a_coarse_message_joins_the_builds_of_a_version_before_it_rounds() {
    assertThat(json(THINGS, Precision.COARSE)).contains("\"clients\":{\"5.3.1\":2}");
  }

  @Test
  void an_empty_list_is_a_real_empty_one() {
    assertThat(json(List.of(), Precision.EXACT)).contains("\"clients\":{}", "\"plugins\":{}");
    assertThat(MessageJson.indented(report(List.of(), Precision.EXACT).message()))
        .contains("\"clients\": {}");
  }

  @Test
  void a_tally_without_any_version_is_left_out_and_not_empty() {
    var report = report(List.of(new Thing("audit", "johns-laptop")), Precision.EXACT);
    assertThat(report.leftOut()).containsEntry("clients", "was text that is not a version");
  }

  @Test
  void a_tally_keeps_its_most_frequent_versions_and_says_so() {
    var things =
        Stream.concat(IntStream.range(0, 50).mapToObj(i -> "1." + i), Stream.of("9.9", "9.9"))
            .map(version -> new Thing("audit", version))
            .toList();
    var report = report(things, Precision.EXACT);
    assertThat(report.message().parts().get("clients"))
        .isInstanceOfSatisfying(
            MessagePart.VersionTally.class,
            tally -> assertThat(tally.counts()).hasSize(32).containsEntry("9.9", 2L));
    assertThat(report.leftOut())
        .containsEntry("clients", "the rarest 19 of 51 versions: a tally has at most 32");
  }

  private static String json(List<Thing> things, Precision precision) {
    return MessageJson.compact(report(things, precision).message());
  }

  private static Report report(List<Thing> things, Precision precision) {
    var profile = OneServer.profile(MESSAGE);
    return new MessageAssembler(
            profile,
            occasion -> OneServer.readings(profile, things),
            occasion -> List.of(),
            () -> -1,
            Clock.systemUTC(),
            new Detail(precision, Ids.PERIOD, "", false),
            SwallowedErrors.discarding())
        .report(Occasion.MESSAGE);
  }
}
