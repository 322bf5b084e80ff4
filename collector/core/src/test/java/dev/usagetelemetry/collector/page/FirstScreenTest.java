package dev.usagetelemetry.collector.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the sentences that a vendor would quote. */
class FirstScreenTest {

  private static final String RECORDS =
      Osv.record("CVE-2026-1", "CRITICAL", "introduced=0 fixed=2.0.0")
          + Osv.record("CVE-2026-2", "LOW", "introduced=3.0.0 fixed=3.9.1");

  private static final Pattern TOPIC =
      Pattern.compile("<details class=\"topic\"( open)?><summary>([^<]+)");

  @TempDir Path folder;

  private JobMq product;

  /** Of 300 installations, 5 run 1.0.0 and 100 run 3.0.0. 120 report a flag, and 90 have set it. */
  @BeforeEach
  void storeFleet() throws Exception {
    product = emptyProduct(JobMq.withDeprecations());
    var messages = new ArrayList<String>();
    for (var at = 0; at < 300; at++) {
      messages.add(
          """
          {"version": "%s", "uptime": "9.00:00:00", "configuration": {%s},
           "cluster": {"nodeId": "%08d-0000-8000-8000-000000000000"}}
          """
              .formatted(
                  at < 5 ? "1.0.0" : at < 105 ? "3.0.0" : "3.9.1",
                  at < 180 ? "" : "\"webSocketTls\": " + (at < 270),
                  at + 1));
    }
    product.store(JobMq.TODAY.minusDays(1), messages);
  }

  @Test
  void a_public_page_does_not_call_an_advisory_the_worst_if_it_hides_a_worse_one()
      throws Exception {
    assertThat(words(20, JobMq.TODAY))
        .contains("Worst listed: CVE-2026-2 (low), fixed in 3.9.1. Some may have a critical one")
        .contains("An advisory that affects fewer than 20 installations is not listed")
        .doesNotContain("CVE-2026-1");
  }

  @Test
  void an_exact_page_names_the_worst_advisory_and_the_total_of_a_share() throws Exception {
    assertThat(words(1, JobMq.TODAY))
        .contains("Worst: CVE-2026-1 (critical)")
        .contains("75% of 120 reporting installations using a deprecated feature")
        .doesNotContain("is not listed");
  }

  @Test
  void the_fix_of_a_component_does_not_pass_for_a_version_of_the_product() throws Exception {
    var schema = JobMq.withDeprecations();
    var components = schema.withObject("/properties/components").put("type", "object");
    components.putObject("propertyNames").put("type", "string").put("pattern", "^[a-z]+$");
    components.set("additionalProperties", schema.at("/properties/version"));
    product = emptyProduct(schema);
    product.store(
        JobMq.TODAY.minusDays(1),
        List.of("{\"version\": \"3.9.1\", \"components\": {\"tomcat\": \"9.0.54\"}}"));
    var record =
        Osv.about(
            "CVE-2026-3",
            "HIGH",
            "org.apache.tomcat.embed:tomcat-embed-core",
            "introduced=0 fixed=9.0.118");
    var export = Files.writeString(folder.resolve("export.json"), record);
    var policy =
        Policies.withAdvisories(
            Policies.of(new Threshold(1), List.of(), product.products(), List.of(), false),
            Osv.export(export, product.products(), warning -> {}));

    assertThat(Page.html(product.figures(policy, JobMq.TODAY)))
        .contains("Worst: CVE-2026-3 (high) in Apache Tomcat, fixed in 9.0.118");
  }

  @Test
  void support_ends_although_nobody_has_reported_since() throws Exception {
    assertThat(words(1, LocalDate.of(2027, 3, 1)))
        .contains("100% of installations out of support")
        .doesNotContain("out of support within");
  }

  @Test
  void a_whole_and_its_headline_are_ranges_if_a_part_is_one() throws Exception {
    storeAffected(64);

    // Only 51 to 69, and the remaining 171 to 189, are published as 60 and 180.
    assertThat(words(20, JobMq.TODAY))
        .containsPattern("critical\\d+ to 2\\d%")
        .contains(
            "affected21 to 29%",
            "no known advisory71 to 79%", "21 to 29% of installations with a known vulnerability");
    assertThat(words(1, JobMq.TODAY)).contains("affected27%", "no known advisory73%");
  }

  /** Ranges that moved with the true number would tell a reader what the rounding hides. */
  @Test
  void fleets_with_the_same_published_figures_have_the_same_ranges() throws Exception {
    storeAffected(64);
    var first = figures(20, JobMq.TODAY);
    var firstWords = words(first);
    assertThat(firstWords).contains("affected21 to 29%");

    for (var affected : List.of(63, 66, 69)) {
      storeAffected(affected);
      var other = figures(20, JobMq.TODAY);

      assertThat(Page.json(other)).isEqualTo(Page.json(first));
      assertThat(words(other)).as("%s affected", affected).isEqualTo(firstWords);
    }
  }

  @Test
  void a_products_few_sections_are_open_and_come_before_the_common_ones() throws Exception {
    assertThat(topicsWithOtherFields(1))
        .startsWith(
            "open: How often features are used",
            "open: Configuration",
            "open: Other fields",
            "closed: Over time",
            "closed: Environment",
            "closed: More");
  }

  @Test
  void sections_with_many_charts_still_come_first_but_are_closed() throws Exception {
    assertThat(topicsWithOtherFields(20))
        .startsWith(
            "closed: How often features are used", "closed: Configuration", "closed: Other fields");
  }

  private JobMq emptyProduct(JsonNode schema) throws Exception {
    return new JobMq(
        Files.createTempDirectory(folder, "data"),
        Files.writeString(folder.resolve("job-mq.json"), schema.toString()));
  }

  /**
   * Stores 240 installations. The critical advisory affects 62 of them, and the low advisory
   * affects as many more as it takes to reach the given number.
   */
  private void storeAffected(int affected) throws Exception {
    product = emptyProduct(JobMq.withDeprecations());
    var messages = new ArrayList<String>();
    for (var at = 0; at < 240; at++) {
      messages.add(
          """
          {"version": "%s", "uptime": "9.00:00:00",
           "cluster": {"nodeId": "%08d-0000-8000-8000-000000000000"}}
          """
              .formatted(
                  at < 62 ? "1.0.0" : at < affected ? "3.0.0" : at < 236 ? "3.9.1" : "3.9.2",
                  at + 1));
    }
    product.store(JobMq.TODAY.minusDays(1), messages);
  }

  /** Returns the headings of a product that also has this many flags outside of any section. */
  private List<String> topicsWithOtherFields(int count) throws Exception {
    var schema = JsonMapper.shared().readTree(JobMq.SCHEMA);
    var flags = new StringBuilder();
    for (var at = 0; at < count; at++) {
      schema.withObject("/properties/flag" + at).put("type", "boolean");
      flags.append(", \"flag%d\": true".formatted(at));
    }
    product = emptyProduct(schema);
    product.store(
        JobMq.TODAY.minusDays(1),
        List.of(
            """
            {"version": "3.9.1", "uptime": "9.00:00:00", "countedFor": "1.00:00:00", "backups": 2,
             "environment": {"javaVersion": 21}, "configuration": {"webSocketTls": true}%s}
            """
                .formatted(flags)));
    return TOPIC
        .matcher(Page.html(figures(1, JobMq.TODAY)))
        .results()
        .map(topic -> (topic.group(1) == null ? "closed: " : "open: ") + topic.group(2))
        .toList();
  }

  private String words(int minGroup, LocalDate today) throws Exception {
    return words(figures(minGroup, today));
  }

  private static String words(Figures figures) {
    return Page.html(figures)
        .replaceAll(
            "(?s)<(style|script type=\"application/json|script>).*?</(style|script)>|<[^>]*>", "");
  }

  private Figures figures(int minGroup, LocalDate today) throws Exception {
    var list =
        Files.writeString(
            folder.resolve("versions.txt"),
            "job-mq 1 2020-01-01 2027-02-01\njob-mq 3 2024-01-01 2027-02-01");
    var records = Files.writeString(folder.resolve("osv.json"), RECORDS);
    var policy =
        Policies.withAdvisories(
            Policies.of(
                new Threshold(minGroup), List.of(list), product.products(), List.of(), false),
            Osv.read("job-mq", records, product.products(), warning -> {}));
    return product.figures(policy, today);
  }
}
