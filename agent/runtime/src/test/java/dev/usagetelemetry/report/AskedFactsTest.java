package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.machine.Distribution;
import dev.usagetelemetry.machine.JavaVendor;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The facts that only a profile with the key {@code facts} sends. */
class AskedFactsTest {

  private final Profile plain = OneServer.profile("");
  private final Profile asking = OneServer.profile("\"facts\": [\"javaVendor\", \"maxHeap\"]");

  @Test
  void a_message_has_the_facts_that_its_profile_asks_for_and_no_others() {
    assertThat(message(asking, Precision.EXACT))
        .contains("\"maxHeap\":" + Runtime.getRuntime().maxMemory() + ",\"javaVendor\":\"")
        .doesNotContain("processorVendor");
    assertThat(message(plain, Precision.EXACT)).doesNotContain("maxHeap", "javaVendor");
  }

  @ParameterizedTest
  @EnumSource(names = {"COARSE", "STRICT"})
  void less_exact_messages_have_none_and_their_set_of_fields_keeps_its_name(Precision precision) {
    assertThat(message(asking, precision))
        .contains("coreCount")
        .doesNotContain("maxHeap", "javaVendor");
    assertThat(fields(asking, precision).name()).isEqualTo(fields(plain, precision).name());
  }

  @Test
  void a_yes_to_the_fields_before_does_not_cover_them() {
    var now = fields(asking, Precision.EXACT);

    assertThat(now.fields()).containsKey("environment.maxHeap");
    assertThat(now.coveredBy(fields(plain, Precision.EXACT)).fields())
        .contains("environment.coreCount")
        .doesNotContain("environment.maxHeap", "environment.javaVendor");
  }

  @Test
  void a_misspelled_fact_is_refused_with_the_nearest_one() {
    assertThatThrownBy(() -> OneServer.profile("\"facts\": [\"maxheap\"]"))
        .hasMessageContaining("unknown value \"maxheap\", did you mean \"maxHeap\"?");
  }

  @ParameterizedTest
  @CsvSource({
    "Eclipse Adoptium, Adoptium",
    "Amazon.com Inc., Amazon",
    "'Red Hat, Inc.', RedHat",
    "SAP SE, Sap",
    "Sapling Bank, Other",
    "Private Build, Ubuntu",
    "Sapling Bank Private Build, Other",
    "' ', "
  })
  void the_maker_of_a_jvm_is_a_listed_token(String vendor, String token) {
    assertThat(JavaVendor.of(vendor).orElse(null)).isEqualTo(token);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      textBlock =
          """
          etc,     ID=ubuntu;ID_LIKE=debian;VERSION_ID="24.04", Ubuntu,      24
          usr/lib, VERSION_ID='15.6';ID='opensuse-leap',        Suse,        15
          etc,     ID="amzn";VERSION_ID="2023",                 AmazonLinux, 2023
          etc,     ID=arch;VERSION_ID=20250105.0.295102,        Arch,        0
          etc,     ID=olympus-bank;ID_LIKE=rhel;VERSION_ID=7,   Other,       0
          opt,     ID=debian;VERSION_ID=12,                     ,            0
          """)
  void the_distribution_comes_from_os_release(
      String folder, String lines, String token, long release, @TempDir Path root)
      throws Exception {
    var file = Files.createDirectories(root.resolve(folder)).resolve("os-release");
    Files.writeString(file, lines.replace(";", "\r\n"));

    assertThat(new Distribution(root).name().orElse(null)).isEqualTo(token);
    assertThat(new Distribution(root).release()).isEqualTo(release);
  }

  private static FieldSet fields(Profile profile, Precision precision) {
    return FieldSet.of(profile, List.of(), precision, Ids.PERIOD);
  }

  private String message(Profile profile, Precision precision) {
    var assembler =
        new MessageAssembler(
            profile,
            occasion -> OneServer.readings(profile, this),
            occasion -> List.of(),
            () -> 1,
            Clock.systemUTC(),
            new Detail(precision, Ids.PERIOD, "", false),
            SwallowedErrors.discarding());
    return MessageJson.compact(assembler.report(MessageAssembler.Occasion.MESSAGE).message());
  }
}
