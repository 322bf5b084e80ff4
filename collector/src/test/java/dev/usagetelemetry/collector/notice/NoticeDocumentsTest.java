package dev.usagetelemetry.collector.notice;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class NoticeDocumentsTest {

  private final List<String> warnings = new ArrayList<>();

  @TempDir Path folder;

  @Test
  void a_list_gives_each_line_its_latest_release_that_is_out() throws IOException {
    var list =
        """
        tomcat 10.1 2022-09-23 2030-01-01
        tomcat 10.1.9
        tomcat 10.1.30 2024-09-17 2025-01-01
        tomcat 10.1.31-rc1
        tomcat 10.1.32 2099-01-01
        tomcat 9.0.98
        """;
    assertThat(ofVersions(list).path("lines"))
        .extracting(JsonNode::toString)
        .containsExactly(
            "{\"line\":\"10.1.30\",\"supportEnds\":\"2025-01-01\"}",
            "{\"line\":\"10.1\",\"latest\":\"10.1.30\",\"supportEnds\":\"2030-01-01\"}",
            "{\"line\":\"9.0\",\"latest\":\"9.0.98\"}");
  }

  @Test
  void so_does_each_api_of_endoflife_date() throws IOException {
    for (var json :
        List.of(
            "[{\"cycle\": \"7\", \"eol\": true, \"latest\": \"7.0.109\"}]",
            """
            {"result": {"name": "tomcat", "releases": [
              {"name": "7", "latest": {"name": "7.0.109", "link": null}, "isEol": true}]}}
            """)) {
      assertThat(ofVersions(json).path("lines"))
          .hasToString("[{\"line\":\"7\",\"latest\":\"7.0.109\",\"supported\":false}]");
    }
  }

  @Test
  void an_advisory_has_no_text_not_even_as_its_id() throws IOException {
    var records =
        Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=2.0 introduced=3.0")
            + Osv.with(
                "call us",
                "\"summary\": \"PLANTED\"",
                Osv.affected("", "introduced=1.0 last_affected=1.1"));
    assertThat(ofRecords(records).path("advisories"))
        .extracting(each -> each.toString().replace("\"", ""))
        .containsExactly(
            "{id:CVE-2026-1,severity:high,ranges:[{introduced:0,fixed:2.0},{introduced:3.0}]}",
            "{severity:unknown,ranges:[{introduced:1.0,lastAffected:1.1}]}");
  }

  @Test
  void of_too_many_advisories_the_most_severe_stay_within_the_agents_limit() throws IOException {
    var document =
        ofRecords(
            IntStream.range(0, 4_000)
                .mapToObj(at ->
                    Osv.record("CVE-2026-" + at, at == 3_999 ? "HIGH" : "LOW", "introduced=1.0"))
                .collect(Collectors.joining()));

    assertThat(document.toString().length()).isLessThan(256 * 1024);
    assertThat(document.at("/advisories/0/id").asString()).isEqualTo("CVE-2026-3999");
    assertThat(document.path("incomplete").asBoolean()).isTrue();
    assertThat(warnings)
        .containsExactly("The notices of tomcat have only its most severe advisories");
  }

  @Test
  void an_ancient_bound_is_an_unclear_range_and_an_endless_doubt_an_incomplete_list()
      throws IOException {
    var ancient = ofRecords(Osv.record("A", "", "introduced=6.1.0pre1 fixed=6.1.0pre3"));

    assertThat(ancient.has("incomplete")).isFalse();
    assertThat(ancient.path("unclear"))
        .hasToString("[{\"introduced\":\"6.1.0-alpha\",\"limit\":\"6.1.1-alpha\"}]");
    assertThat(ofRecords(Osv.record("A", "", "introduced=6.1.0 fixed=soon")).has("incomplete"))
        .isTrue();
  }

  @Test
  void support_has_ended_before_the_oldest_line_only_if_it_has_for_that() throws IOException {
    assertThat(ofVersions("[{\"cycle\": \"7\", \"eol\": true}]").path("endedBefore").asString())
        .isEqualTo("7");
    assertThat(ofVersions("[{\"cycle\": \"7\", \"eol\": \"2099-01-01\"}]").has("endedBefore"))
        .isFalse();
  }

  @Test
  void an_answer_has_the_components_that_fit_even_if_the_collector_takes_no_messages_of_them()
      throws IOException {
    var both =
        new String[] {
          Osv.affected("org.apache.tomcat:tomcat", "introduced=1.0"),
          Osv.affected("io.netty:netty-all", "introduced=1.0")
        };
    var file =
        Files.write(
            folder.resolve("osv.json"),
            IntStream.range(0, 2_000)
                .mapToObj(at -> Osv.with("CVE-2026-" + at, "", both))
                .toList());
    var chosen = BUILT_IN.only(List.of("spring-boot", "kafka"));
    var documents =
        NoticeDocuments.of(
            chosen,
            new Catalog(null, Osv.export(file, chosen, warnings::add)),
            JobMq.TODAY,
            warnings::add);

    var text = documents.about("spring-boot", List.of("hikaricp", "tomcat", "netty")).orElseThrow();

    var answer = JsonMapper.shared().readTree(text);
    assertThat(text.length()).isLessThan(256 * 1024);
    assertThat(answer.findValuesAsString("product"))
        .containsExactly("spring-boot", "tomcat", "netty");
    assertThat(answer.at("/components/0/advisories")).hasSize(2_000);
    assertThat(answer.at("/components/1/incomplete").asBoolean()).isTrue();
    assertThat(documents.about("spring-boot", List.of())).isEmpty();
    assertThat(documents.files()).containsOnlyKeys("spring-boot");
  }

  private JsonNode ofVersions(String text) throws IOException {
    var file = Files.writeString(folder.resolve("tomcat.json"), text);
    return document(ReleasedVersions.in(List.of(file), BUILT_IN), Advisories.NONE);
  }

  private JsonNode ofRecords(String text) throws IOException {
    var file = Files.writeString(folder.resolve("osv.json"), text);
    return document(
        ReleasedVersions.in(List.of(), BUILT_IN),
        Osv.read("tomcat", file, BUILT_IN, warnings::add));
  }

  private JsonNode document(ReleasedVersions versions, Advisories advisories) {
    var documents =
        NoticeDocuments.of(BUILT_IN, new Catalog(versions, advisories), JobMq.TODAY, warnings::add)
            .files();
    assertThat(documents).doesNotContainKey("kafka");
    return JsonMapper.shared().readTree(documents.get("tomcat"));
  }
}
