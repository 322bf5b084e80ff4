package dev.usagetelemetry.collector.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Knowledge;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Checks the dashboard in docs/grafana.json. */
class GrafanaDashboardTest {

  private static final Pattern METRIC = Pattern.compile("usage_telemetry_\\w+");

  private final String dashboard = Files.readString(Path.of("../docs/grafana.json"));

  GrafanaDashboardTest() throws Exception {}

  @Test
  void grafana_can_read_the_dashboard() throws Exception {
    try (var schema =
        Objects.requireNonNull(
            GrafanaDashboardTest.class.getResourceAsStream("/grafana-dashboard.schema.json"))) {
      var validator =
          SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
              .getSchema(schema, InputFormat.JSON);
      assertThat(validator.validate(dashboard, InputFormat.JSON)).isEmpty();
      var misspelled = dashboard.replace("\"displayMode\": \"list\"", "\"displayMode\": \"lists\"");
      assertThat(validator.validate(misspelled, InputFormat.JSON)).isNotEmpty();
    }
  }

  @Test
  void a_panel_without_a_number_does_not_claim_that_there_is_nothing() {
    assertThat(JsonMapper.shared().readTree(dashboard).findValuesAsString("noValue"))
        .isNotEmpty()
        .allMatch(text -> text.startsWith("Hidden") || text.equals("Not counted separately"));
  }

  @Test
  void every_metric_of_the_dashboard_exists() {
    var none =
        new Figures(
            LocalDate.parse("2026-12-23"),
            new Threshold(20),
            null,
            List.of(),
            null,
            List.of(),
            null,
            new Knowledge(null, null));
    var declared = FigureMetrics.text(none);
    var used = METRIC.matcher(dashboard).results().map(MatchResult::group).distinct().toList();
    assertThat(used).hasSizeGreaterThan(4);
    assertThat(used).allSatisfy(name -> assertThat(declared).contains("# TYPE " + name + " gauge"));
  }
}
