package dev.usagetelemetry.collector.history;

import static dev.usagetelemetry.collector.history.Depot.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.store.RefusedCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what the page says about what it lacks. */
class LossesOnThePageTest {
  private static final String FIRST =
      """
      'store': {'token': 'server.store', 'of': ['Disk']}, 'tls': {'flag': 'server.tls'},
      'commands': {'tally': 'commands', 'of': ['Put']}, 'size': {'count': 'server.size'}
      """;
  private static final String SECOND =
      """
      'store': {'token': 'server.store', 'of': ['Disk', 'Tape'], 'deprecated': {'Tape': {}}},
      'tls': {'token': 'server.tls', 'of': ['On', 'Off']},
      'commands': {'tally': 'commands', 'of': ['Put', 'Xml'], 'deprecated': {'Xml': {}}}
      """;

  @TempDir Path folder;
  private Depot depot;
  private JsonNode figures;
  private String html;
  private int nodes;

  @BeforeEach
  void open() throws IOException {
    depot = new Depot(folder);
  }

  @Test
  @ExpectedWarnings("has lost a value of store")
  void a_node_with_an_unlisted_word_stays_in_the_share_as_unknown() throws Exception {
    depot.start(depot.schema("1.0", FIRST));
    send(0, 60, "1.0", "'store':'Disk','size':1");
    send(0, 20, "1.0", "'store':'Planted','size':'Planted'");
    send(0, 20, "1.0", "'tls':true");
    publishAfter(0, 20);

    assertThat(groups("store")).isEqualTo(Map.of("Disk", 60, "unknown", 20, "absent", 20));
    assertThat(groups("size")).isEqualTo(Map.of("1", 60, "unknown", 20, "absent", 20));
    assertThat(notes()).containsExactly("store DROPPED_VALUES", "size DROPPED_VALUES");
    assertThat(html)
        .contains("</b> Values that no schema lists were dropped, last on 2026-11-20.")
        .doesNotContain("Planted");
  }

  @Test
  @Tag("full")
  @ExpectedWarnings(optional = "has lost a value of store")
  void a_few_unknown_values_are_no_group_of_their_own() throws Exception {
    depot.start(depot.schema("1.0", FIRST));
    send(0, 60, "1.0", "'store':'Disk','size':1");
    send(0, 3, "1.0", "'store':'Planted','size':'Planted'");
    send(0, 20, "1.0", "'unlisted':0");
    publishAfter(0, 20);

    assertThat(groups("store")).isEqualTo(Map.of("Disk", 60, "absent", 20));
    assertThat(groups("size")).isEqualTo(Map.of("1", 60, "absent", 20));
  }

  @Test
  void each_field_and_token_is_shown_for_the_releases_that_have_it() throws Exception {
    depot.start(depot.schema("2.0", SECOND, depot.schema("1.0", FIRST)));
    send(0, 3, "1.0", "'store':'Disk','tls':true,'commands':{'Put':1}");
    send(0, 1, "2.0", "'store':'Disk','tls':'On','commands':{'Put':1}");
    send(0, 1, "2.0", "'store':'Tape','tls':'On','commands':{'Xml':1}");
    publishAfter(0, 1);

    assertThat(figures.at("/products/0/deprecations"))
        .hasSize(2)
        .allSatisfy(feature -> {
          assertThat(feature.at("/weeks/0/users").intValue()).isEqualTo(1);
          assertThat(feature.at("/weeks/0/reporting").intValue()).isEqualTo(2);
        });
    assertThat(groups("tls")).isEqualTo(Map.of("On", 2, "absent", 3));
    assertThat(groups("tls_flag")).isEqualTo(Map.of("yes", 3, "absent", 2));
    assertThat(html).contains("TLS (earlier, as flag)");
    assertThat(notes())
        .contains("commands RELEASES_DIFFER")
        .as("the product asks for no opt-in, so no token is withheld")
        .allMatch(note -> note.endsWith("RELEASES_DIFFER"));
    assertThat(folder.resolve("page/what-we-collect/depot.html"))
        .content(UTF_8)
        .contains("one of Off, On", "true or false (earlier releases only)", "<code>size</code>");
  }

  @Test
  @Tag("full")
  void schemas_that_name_no_release_leave_a_doubt_that_the_page_states() throws Exception {
    depot.start(
        depot.schema("", FIRST),
        depot.schema("", SECOND + ", 'size': {'count': 'server.size', 'unit': 'bytes'}"));
    send(0, 1, "1.0", "'store':'Disk','commands':{'Put':1},'size':4");
    publishAfter(0, 1);

    assertThat(notes()).contains("commands UNKNOWN_RELEASE", "store UNKNOWN_RELEASE");
    assertThat(html)
        .contains(
            "</b> No schema names the release", "</b> The unit or the meaning of size has changed");
  }

  @Test
  @Tag("full")
  void refusals_are_named_for_the_days_on_which_they_could_move_a_figure() throws Exception {
    depot.start(depot.schema("1.0", FIRST));
    for (var day = 0; day < 2; day++) {
      send(day, 300, "1.0", "'tls':true");
      depot.store(
          day,
          List.of(RefusedCounts.message("depot", day + 1L), RefusedCounts.message("kafka", 99)));
    }
    depot.packUpTo(0);
    publishAfter(1, 20);

    assertThat(html).contains("</b> The collector refused messages of Depot on 2026-11-21. ");
  }

  @Test
  @ExpectedWarnings({"was skipped", "is a gap in the figures"})
  void a_file_that_is_cut_off_or_overwritten_is_a_named_gap_until_it_is_restored()
      throws Exception {
    depot.start(depot.schema("1.0", FIRST));
    for (var day = 0; day < 3; day++) {
      send(day, 2, "1.0", "'tls':true");
    }
    depot.packUpTo(2);
    var cutOff = folder.resolve("data/depot/2026-11-20.parquet");
    var backup = Files.readAllBytes(cutOff);
    Files.write(cutOff, Arrays.copyOf(backup, 100));
    var overwritten = folder.resolve("data/depot/2026-11-22.parquet");
    var bytes = Files.readAllBytes(overwritten);
    Arrays.fill(bytes, 4, 400, (byte) 0xff);
    Files.write(overwritten, bytes);
    Files.writeString(folder.resolve("data/2026-11-19.duckdb"), "damaged");
    publishAfter(2, 1);

    assertThat(figures.at("/products/0/day").stringValue()).isEqualTo("2026-11-21");
    assertThat(html)
        .contains(
            "</b> The figures of Depot have a gap: stored messages of 2026-11-22, 2026-11-20, 2026-11-19 cannot");

    Files.write(cutOff, backup);
    publishAfter(2, 1);
    assertThat(html).contains("stored messages of 2026-11-22, 2026-11-19 cannot");
  }

  private void send(int day, int count, String version, String fields) throws Exception {
    depot.post(
        day,
        Stream.generate(() -> message(version, nodes++, fields))
            .limit(count)
            .toArray(String[]::new));
  }

  private void publishAfter(int day, int minGroup) throws Exception {
    var page = depot.publishAfter(day, minGroup);
    figures = JsonMapper.shared().readTree(page.resolve("figures.json"));
    html =
        Files.readString(page.resolve("index.html"))
            .replaceAll("(?s)<script>.*|<style>.*</style>", "");
  }

  private List<String> notes() {
    return figures
        .path("notes")
        .valueStream()
        .map(note -> note.path("field").stringValue() + " " + note.path("cause").stringValue())
        .toList();
  }

  private Map<String, Integer> groups(String field) {
    var groups = new HashMap<String, Integer>();
    for (var chart : figures.at("/products/0/charts")) {
      for (var at = 0;
          chart.path("id").stringValue().equals(field) && at < chart.path("rows").size();
          at++) {
        var row = chart.path("rows").get(at);
        groups.put(
            row.get(0).stringValue(),
            (row.get(1).isNumber() ? row.get(1) : chart.path("installations").get(at)).intValue());
      }
    }
    return groups;
  }
}
