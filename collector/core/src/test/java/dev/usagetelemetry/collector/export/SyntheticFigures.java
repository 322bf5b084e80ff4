package dev.usagetelemetry.collector.export;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Figures of Apache Kafka for tests, with a single chart. */
public final class SyntheticFigures {

  private SyntheticFigures() {}

  public static Figures of(LocalDate made, LocalDate day, long nodes, Chart chart) {
    var kafka =
        new ProductFigures(
            "kafka",
            "Apache Kafka",
            day,
            nodes,
            0,
            List.of(),
            List.of(),
            List.of(chart),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of());
    return new Figures(made, 20, null, List.of(kafka));
  }
}
