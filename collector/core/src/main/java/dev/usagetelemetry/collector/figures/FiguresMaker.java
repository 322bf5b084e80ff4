package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DuckDb;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    var told = new ArrayList<ProductFigures>();
    var fleet = new ArrayList<List<@Nullable Object>>();
    try (var connection = DuckDb.inMemory(data.scratch())) {
      for (var entry : files.entrySet()) {
        var product = products.find(entry.getKey());
        if (product.isPresent()) {
          var maker = new ProductMaker(connection, product.get(), policy, entry.getValue(), today);
          maker.figures().ifPresent(told::add);
          if (policy.isOwnFleet()) {
            fleet.add(maker.fleetRow());
          }
        }
      }
    }
    var chart = policy.isOwnFleet() && !fleet.isEmpty() ? FleetRow.chart(fleet) : null;
    return new Figures(today, policy.minGroup(), chart, List.copyOf(told));
  }
}
