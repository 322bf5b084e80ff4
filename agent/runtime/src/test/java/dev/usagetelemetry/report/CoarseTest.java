package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoarseTest {

  private static final Detail COARSE = new Detail(Precision.COARSE, Ids.PERIOD, "", false);

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "1, 1",
    "2, 2",
    "3, 2",
    "4, 2",
    "5, 5",
    "9, 5",
    "10, 10",
    "19, 10",
    "49, 20",
    "999, 500",
    "1000, 1000",
    "9223372036854775807, 5000000000000000000",
    "-1, -1",
    "-2, -2",
    "-3, -5",
    "-6, -10",
    "-37, -50",
    "-50, -50",
    "-51, -100",
    "-5000000000000000001, -9223372036854775808",
    "-9223372036854775808, -9223372036854775808"
  })
  void rounds_numbers_down_to_steps_of_1_2_5(long exact, long coarse) {
    assertThat(Coarse.of("offset", new Value.Whole(exact))).isEqualTo(new Value.Whole(coarse));
  }

  @Test
  void rounds_every_value_that_could_identify_a_server() {
    var id = new UUID(1, 2);
    var parts = new LinkedHashMap<String, MessagePart>();
    parts.put("version", new Value.Version("23.10.0.17"));
    parts.put("tag", new Value.Version("oss-v23.6.0-91-g2091bb932"));
    parts.put("uptime", new Value.Uptime(TimeSpan.of(Duration.ofMinutes(25 * 60 + 59))));
    parts.put("gossip", new MessagePart.Members(Map.of(id, new Value.Token("Leader"))));
    parts.put("jobs", new MessagePart.Tally(Map.of("Running", 37L)));
    parts.put("offset", new Value.Whole(-37));
    var environment = new LinkedHashMap<String, Value>();
    environment.put("coreCount", new Value.Count(24));
    environment.put("isContainer", new Value.Flag(true));
    environment.put("processorArchitecture", new Value.Token("X64"));
    environment.put("totalDiskSpace", new Value.Count(1_000_186_310_656L));
    environment.put("totalMemory", new Value.Count(68_631_052_288L));
    environment.put("javaVersion", new Value.Count(21));
    environment.put("operatingSystem", new Value.Token("Linux"));
    parts.put("environment", new MessagePart.Section(environment));

    assertThat(MessageJson.indented(COARSE.of(new Message(parts))))
        .isEqualTo(
            """
            {
              "version": "23.10.0",
              "tag": "23.6.0",
              "uptime": "1.01:00:00",
              "environment": {
                "coreCount": 16,
                "isContainer": true,
                "processorArchitecture": "X64",
                "totalDiskSpace": 68719476736,
                "totalMemory": 17179869184
              },
              "gossip": {
                "00000000-0000-0001-0000-000000000002": "Leader"
              },
              "jobs": {
                "Running": 20
              },
              "offset": -50
            }\
            """);
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      value = {
        "4.4.0, 4.4.0",
        "26.0.0.Final, 26.0.0",
        "17.0.15+6, 17.0.15",
        "10.1, 10.1",
        "483, 483",
        "2091bb932, none",
        "1156b2752aaa28ea, none",
        "8.0.0-SNAPSHOT, 8.0.0"
      })
  void keeps_three_numbers_of_a_version_and_no_commit(String exact, String coarse) {
    assertThat(Coarse.of("tag", new Value.Version(exact)))
        .isEqualTo(coarse == null ? null : new Value.Version(coarse));
  }

  @ParameterizedTest
  @CsvSource({
    "10.1.30.0, 10.1.30",
    "4.1.100.Final, 4.1.100",
    "483, 483",
    "0.0.0, 0.0.0",
    "3.8.0+build, 3.8.0+build",
    "3.8.0-RC1, 3.8.0+build",
    "3.8.0-SNAPSHOT, 3.8.0+build",
    "7.5.0-ccs, 7.5.0+build",
    "4.4.0-91-g2091bb932, 4.4.0+build"
  })
  void only_a_release_passes_for_one(String exact, String coarse) {
    assertThat(Coarse.of("version", new Value.Version(exact))).isEqualTo(new Value.Version(coarse));
    assertThat(
            Coarse.of(
                "libraries", new MessagePart.Versions(Map.of("Json", new Value.Version(exact)))))
        .isEqualTo(new MessagePart.Versions(Map.of("Json", new Value.Version(coarse))));
  }

  @Test
  void a_component_or_a_library_that_has_only_a_commit_stays_with_the_mask() {
    var commit = new Value.Version("2091bb932");
    var mask = new Value.Version("0.0.0");

    assertThat(Coarse.of("version", commit)).isNull();
    assertThat(Coarse.of("components.netty", commit)).isEqualTo(mask);
    assertThat(Coarse.of("libraries", new MessagePart.Versions(Map.of("Json", commit))))
        .isEqualTo(new MessagePart.Versions(Map.of("Json", mask)));
  }
}
