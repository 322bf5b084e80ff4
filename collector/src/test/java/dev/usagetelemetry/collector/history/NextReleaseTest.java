package dev.usagetelemetry.collector.history;

import static dev.usagetelemetry.collector.history.Depot.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.document.SchemaHistory;
import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.report.FieldSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is stored and read when the releases of a product differ. */
class NextReleaseTest {
  private static final String SECONDS = "'wait': {'count': 'server.wait', 'unit': 'seconds'}";
  private static final String MILLISECONDS = SECONDS.replace("seconds", "milliseconds");
  private static final String PUT = "'commands': {'tally': 'commands', 'of': ['Put']}";
  private static final String PUT_AND_XML =
      "'commands': {'tally': 'commands', 'of': ['Put', 'Xml'], 'deprecated': {'Xml': {}}}";

  @TempDir Path folder;
  private Depot depot;

  @BeforeEach
  void open() throws IOException {
    depot = new Depot(folder);
  }

  @Test
  void the_version_tells_the_unit_and_a_number_of_an_unknown_release_is_kept_apart()
      throws Exception {
    depot.start(depot.schema("2.0-SNAPSHOT", MILLISECONDS, depot.schema("1.9", SECONDS)));
    var versions =
        List.of("1.9.0", "1.9.7.Final", "1.10.0", "2.0.0-rc.1", "v10.0", "0.9", "2091bb932");
    depot.post(
        0,
        IntStream.range(0, versions.size())
            .mapToObj(at -> message(versions.get(at), at, "'wait':" + at))
            .toArray(String[]::new));

    assertThat(depot.column("wait_seconds")).isEqualTo("0 1 null null null null null");
    assertThat(depot.column("wait")).isEqualTo("null null null 3 null null null");
    assertThat(depot.column("wait_unassigned")).isEqualTo("null null 2 null 4 5 6");
  }

  @Test
  void a_schema_without_a_version_stands_for_the_releases_before_the_first_with_one()
      throws Exception {
    depot.start(depot.schema("", PUT));
    depot.start(depot.schema("2.0", PUT_AND_XML));
    depot.post(0, message("1.0", 0, "'commands':{}"), message("2.0", 1, "'commands':{}"));

    assertThat(depot.column("commands.Put")).isEqualTo("0 0");
    assertThat(depot.column("commands.Xml")).isEqualTo("null 0");
  }

  @Test
  @ExpectedWarnings("has lost a token of commands")
  void a_token_that_came_before_its_schema_is_unknown_and_is_named_nowhere() throws Exception {
    depot.start(depot.schema("1.0", PUT));
    depot.post(0, message("2.0", 0, "'commands':{'Xml':5}"));

    assertThat(depot.rows().toString()).doesNotContain("Xml");
    assertThat(depot.metrics().getMetersAsString()).contains("unknown-token").doesNotContain("Xml");

    depot.start(depot.schema("2.0", PUT_AND_XML));
    assertThat(depot.column("commands.Put")).isEqualTo("0");
    assertThat(depot.column("commands.Xml")).isEqualTo("null");
    assertThat(depot.column("_unknown")).isEqualTo("['commands']");
  }

  @Test
  void a_removed_feature_stays_deprecated_and_one_that_is_taken_back_does_not() throws Exception {
    var first =
        depot.schema("1.0", PUT_AND_XML + ", 'tls': {'flag': 'server.tls', 'deprecated': {}}");
    depot.start(depot.schema("2.0", PUT + ", 'tls': {'flag': 'server.tls'}"));
    depot.start(first);

    assertThat(depot.product().deprecations())
        .map(Deprecation::feature)
        .containsExactly("commands.Xml");
  }

  @Test
  void with_a_short_interval_uses_add_up_but_a_state_of_the_same_name_does_not() throws Exception {
    depot.start(
        depot.schema("1.0", "'jobs': {'count': 'server.jobs'}"),
        depot.schema("2.0", "'jobs': {'count': 'calls'}"),
        depot.schema("3.0", "'jobs': {'token': 'server.jobs', 'of': ['Many']}"));
    var messages =
        Stream.of(
            message("1.0", 0, "'jobs':1"),
            message("1.0", 0, "'jobs':2"),
            message("2.0", 1, "'jobs':3"),
            message("2.0", 1, "'jobs':4"),
            message("2.0", 2, "'jobs':5"),
            message("3.0", 2, "'jobs':'Many'"));
    depot.post(
        0,
        messages
            .map(text -> text.replace("1.00:00:00", "00:10:00.0000001"))
            .toArray(String[]::new));

    assertThat(depot.column("jobs_number")).isEqualTo("2 null null");
    assertThat(depot.column("jobs_uses")).isEqualTo("null 7 null");
    assertThat(depot.column("jobs")).isEqualTo("null null 'Many'");
  }

  @Test
  void a_message_that_a_stale_log_repeats_does_not_replace_a_later_one() throws Exception {
    depot.start(depot.schema("1.0", SECONDS));
    depot.post(
        0,
        message("1.0", 0, "'wait':1"),
        message("1.0", 0, "'wait':2"),
        message("1.0", 0, "'wait':1"));

    assertThat(depot.column("wait")).isEqualTo("2");
  }

  @Test
  @ExpectedWarnings("The kept schema")
  void a_schema_is_kept_once_and_a_damaged_one_does_not_stop_the_collector() throws Exception {
    var schema = depot.schema("1.0", PUT);
    depot.start(schema);
    depot.start(schema);
    var kept = folder.resolve("data/depot/schemas");
    assertThat(kept.toFile().list()).containsExactly("000001.json");

    Files.writeString(kept.resolve("000001.json"), "{");
    depot.start(schema);
    assertThat(kept.resolve("000002.json")).hasSameBinaryContentAs(schema);
  }

  @Test
  void a_built_in_product_has_the_fields_of_its_released_sets() throws Exception {
    var earlier =
        ProfileReader.read(Depot.profile(PUT_AND_XML + ", 'wait': {'flag': 'server.wait'}"));
    var released = FieldSet.of(earlier, List.of(), Precision.EXACT, Ids.PERIOD).line();
    var today = ProfileReader.read(Depot.profile(PUT + ", " + SECONDS));

    var product =
        Products.read("depot", SchemaHistory.ofBuiltIn(today, List.of(FieldSet.of(released))));

    assertThat(product.fields())
        .filteredOn(product.history()::isRetired)
        .map(SchemaField::column)
        .containsExactly("commands.Xml", "wait_flag");
  }

  @Test
  @ExpectedWarnings("was not packed")
  void late_messages_do_not_replace_a_packed_day_that_cannot_be_read() throws Exception {
    depot.start(depot.schema("1.0", SECONDS));
    var packed = Files.writeString(folder.resolve("data/depot/2026-11-20.parquet"), "damaged");
    depot.post(0, message("1.0", 0, "'wait':1"));

    depot.tryToPackUpTo(0);

    assertThat(packed).hasContent("damaged");
    assertThat(folder.resolve("data/2026-11-20.duckdb")).exists();
  }
}
