package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.figures.inventory.Answers;
import dev.usagetelemetry.collector.figures.inventory.Census;
import dev.usagetelemetry.collector.figures.inventory.FleetRow;
import dev.usagetelemetry.collector.figures.inventory.InventoryMaker;
import dev.usagetelemetry.collector.figures.losses.DayNotes;
import dev.usagetelemetry.collector.figures.losses.FieldNotes;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DuckDb;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Computes the figures from Parquet files, with DuckDB. */
public final class FiguresMaker {

  private final DataFolder data;
  private final Products products;
  private final PublicationPolicy policy;

  public FiguresMaker(DataFolder data, Products products, PublicationPolicy policy) {
    this.data = data;
    this.products = products;
    this.policy = policy;
  }

  /**
   * Computes the figures.
   *
   * @param files Parquet files of each product
   * @param today shown only if there is no earlier day
   */
  public Figures make(Map<String, List<Path>> files, LocalDate today) throws SQLException {
    var shown = new ArrayList<ProductFigures>();
    var fleet = new ArrayList<Row>();
    var censuses = new ArrayList<Census>();
    var notes = new ArrayList<Note>();
    for (var product : products.all()) {
      DayNotes.damaged(product, data, files.getOrDefault(product.id(), List.of()))
          .ifPresent(notes::add);
    }
    var answers = new Answers(products, policy);
    try (var database = DuckDb.inMemory(data.scratch())) {
      for (var entry : files.entrySet()) {
        var product = products.find(entry.getKey());
        if (product.isPresent()) {
          // A product's temporary tables end with its connection.
          try (var connection = database.duplicate()) {
            DuckDb.expectColumns(connection, product.get().fields().size());
            var days = StoredDays.of(connection, product.get(), entry.getValue(), today);
            var made = new ProductMaker(product.get(), days, policy).make().orElse(null);
            if (made != null) {
              shown.add(made.figures());
              censuses.add(made.census());
              var last = made.figures().day();
              DayNotes.refused(
                      product.get(),
                      days.messages(),
                      files,
                      last.isBefore(today) ? today.minusDays(1) : last)
                  .ifPresent(notes::add);
              notes.addAll(FieldNotes.of(product.get(), days.messages(), last));
              if (policy.threshold().isOwnFleet()) {
                fleet.add(FleetRow.of(made.census(), days, answers, policy.threshold()));
              }
            }
          }
        }
      }
    }
    var chart = fleet.isEmpty() ? null : FleetRow.chart(fleet);
    var inventory = new InventoryMaker(products, policy).make(censuses, today);
    return new Figures(
        today, policy.threshold(), chart, List.copyOf(shown), inventory, List.copyOf(notes));
  }
}
