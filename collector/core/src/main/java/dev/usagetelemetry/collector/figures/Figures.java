package dev.usagetelemetry.collector.figures;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Statement;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.fields.Total;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.Use;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All figures that are shown, for people and for programs. Each number is a {@link Figure}.
 *
 * @param made the day they were made
 * @param threshold how many installations a group needs to be shown
 * @param fleet all products side by side, if everything may be shown
 * @param products those that have, or once had, enough installations
 * @param inventory of these products together; null if there is none
 * @param notes on what is missing from these figures
 * @param services null unless the fleet is one's own
 * @param knowledge for the page and the metrics
 */
public record Figures(
    LocalDate made,
    @JsonProperty("minGroup") Threshold threshold,
    @Nullable Chart fleet,
    List<ProductFigures> products,
    @Nullable Inventory inventory,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Note> notes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Services services,
    @JsonIgnore Knowledge knowledge) {
  /** Figures from which nothing is missing. */
  public Figures(
      LocalDate made,
      Threshold threshold,
      @Nullable Chart fleet,
      List<ProductFigures> products,
      @Nullable Inventory inventory) {
    this(made, threshold, fleet, products, inventory, List.of(), null, Knowledge.NONE);
  }

  /**
   * The figures of a product.
   *
   * @param day the last one with messages that is over; for the owner of the fleet, today if there
   *     is no other
   * @param nodes that reported on that day; null if they are of too few installations
   * @param tests the short-lived nodes that are set apart from the installations, rounded; 0 if
   *     they are too few for that
   * @param headlines what matters most
   * @param changes since a month before, in words
   * @param crosses of the fields that the vendor has named
   * @param uses of each feature that is counted
   * @param totals of the counts that have a chart
   * @param versions that are shown, the newest first: the order and the colors of all charts
   * @param sections the heading of each section of a message, by its key
   * @param tallies of tokens
   * @param deprecations the most used first
   * @param exposure null without any advisories
   * @param counted whether its nodes are servers or starts
   * @param today the unfinished day, if the active installations include it
   * @param trends of Java, flags and tokens
   * @param statements for the page, also of nobody
   */
  public record ProductFigures(
      String id,
      String name,
      LocalDate day,
      @Nullable Figure nodes,
      @Nullable Figure tests,
      List<Headline> headlines,
      List<String> changes,
      List<Chart> charts,
      List<Chart> crosses,
      List<Use> uses,
      List<Total> totals,
      List<String> versions,
      Map<String, String> sections,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Tally> tallies,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DeprecatedFeature> deprecations,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Exposure exposure,
      Counted counted,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LocalDate today,
      List<Chart> trends,
      @JsonIgnore List<Statement> statements) {

    /** The one with this id. */
    public Optional<Chart> chart(String chartId) {
      return charts.stream().filter(chart -> chart.id().equals(chartId)).findFirst();
    }

    /** The same with other charts. */
    public ProductFigures withCharts(List<Chart> others) {
      return new ProductFigures(
          id,
          name,
          day,
          nodes,
          tests,
          headlines,
          changes,
          others,
          crosses,
          uses,
          totals,
          versions,
          sections,
          tallies,
          deprecations,
          exposure,
          counted,
          today,
          trends,
          statements);
    }
  }
}
