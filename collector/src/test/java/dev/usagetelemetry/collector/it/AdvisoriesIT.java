package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the built collector makes of advisories, for agents and in a browser. */
@Tag("full")
class AdvisoriesIT {

  private static final String MESSAGE = "{\"version\":\"4.1.0\",\"uptime\":\"01:00:00\"}";
  private static final String RECORD =
      """
      {"resourceLogs":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"kafka"}}]},
       "scopeLogs":[{"logRecords":[{"eventName":"dev.usagetelemetry.message","body":{"kvlistValue":
       {"values":[{"key":"version","value":{"stringValue":"4.1.0"}}]}}}]}]}]}
      """;
  private static final String[] ASKING = {"Usage-Telemetry-Notices", "true"};

  /** It would change the title wherever it were taken for HTML. */
  private static final String MARKUP = "</script><img src=x onerror=document.title=1+1>";

  @TempDir Path folder;

  @Test
  void only_who_asks_gets_notices_and_an_advisorys_text_stays_text() throws Exception {
    var affected = Osv.affected("", "introduced=0 fixed=4.1.1");
    var records =
        Osv.with(MARKUP, "\"summary\": \"%s\"".formatted(MARKUP), affected)
            + Osv.record("CVE-2026-1", "HIGH", "introduced=4.0.0 fixed=4.2.0");
    var option = "--advisories=kafka=" + Files.writeString(folder.resolve("osv.json"), records);
    var data = folder.resolve("data");
    String notices;
    try (var collector = RunningCollector.start(data, option, "--min-group=1")) {
      notices = collector.get("/notices/kafka.json");
      assertThat(notices).contains("CVE-2026-1").doesNotContain("script");
      var message = MESSAGE.getBytes(UTF_8);
      assertThat(collector.post("kafka", message, ASKING).body()).isEqualTo(notices);
      assertThat(collector.post("v1/logs", RECORD.getBytes(UTF_8), ASKING).body())
          .isEqualTo(notices);
      assertThat(collector.post("kafka", message).status()).isEqualTo(204);
      assertThat(collector.post("tomcat", message, ASKING).status()).isEqualTo(204);

      var visit = new Browser(folder).visit(collector.uri("/#kafka/all"));

      assertThat(visit.dom())
          .contains("<title>Usage telemetry</title>", "Who is exposed")
          .contains("<td>&lt;/script&gt;&lt;img src=x onerror=document.title=1+1&gt;</td>")
          .containsPattern("data-chart=\"advisories.spread\"[^>]*><div[^>]*><svg")
          .doesNotContain("<img src=\"x\"");
      assertThat(visit.console()).isEmpty();
    }
    var page = folder.resolve("page");
    RunningCollector.command("publish", "--data=" + data, "--to=" + page, option);
    assertThat(page.resolve("notices/kafka.json")).hasContent(notices);
  }
}
