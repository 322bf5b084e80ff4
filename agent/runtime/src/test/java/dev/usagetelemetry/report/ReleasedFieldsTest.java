package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.recognize.Profiles;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedFieldsTest {

  /** The names are those that release a9317359 gave. */
  @ParameterizedTest
  @CsvSource({
    "flink, EXACT, PERIOD, 4cb75e7aa5131667",
    "flink, EXACT, PROCESS, 6a90f5401ff060a2",
    "flink, EXACT, NONE, 79fcb2e061a975a6",
    "flink, COARSE, PERIOD, 426a7e5402278a34",
    "flink, COARSE, PROCESS, 59c452381a23ec0b",
    "flink, COARSE, NONE, bf6ab6a478eef71e",
    "flink, STRICT, NONE, 8bcb7fe8281ef749",
    "kafka, EXACT, PERIOD, 54350ecf9dfce455",
    "kafka, EXACT, PROCESS, b80c997c0e266f4b",
    "kafka, EXACT, NONE, e52b2e47e3f484a1",
    "kafka, COARSE, PERIOD, a7c978f3260b717b",
    "kafka, COARSE, PROCESS, 75c450694548e1c1",
    "kafka, COARSE, NONE, b83b43fc169390f5",
    "kafka, STRICT, NONE, 76ac77f0e55043da",
  })
  void a_yes_to_a_released_set_covers_its_fields_and_no_newer_ones(
      String product, Precision precision, Ids ids, String name) throws Exception {
    var profiles = Profiles.read(List.of());
    var now = FieldSet.of(profiles.get(product), profiles.components(), precision, ids);

    assertThat(now.coveredBy(ReleasedFields.find(product, name).orElseThrow()).fields())
        .contains("version", "uptime", "configuration.clusterSize")
        .doesNotContain("transactions", "countedFor", "configuration.authentication");
    assertThat(ReleasedFields.find("tomcat", name)).isEmpty();
  }

  /** The name is the one that release 1.0.0-rc.2 gave. */
  @Test
  void a_yes_to_the_set_of_a_later_release_covers_the_fields_that_it_added() throws Exception {
    var profiles = Profiles.read(List.of());
    var now =
        FieldSet.of(profiles.get("kafka"), profiles.components(), Precision.EXACT, Ids.PERIOD);

    assertThat(
            now.coveredBy(ReleasedFields.find("kafka", "9764238b19b0a140").orElseThrow()).fields())
        .contains("version", "transactions", "countedFor");
  }
}
