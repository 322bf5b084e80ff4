package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.page.CurrentPage;
import io.vertx.core.MultiMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Serves the page's figures as Prometheus metrics. A scraper gives up after ten seconds, so while a
 * large fleet's page is computed, it gets the previous metrics, or none before the first page.
 */
final class Scrapes {

  /**
   * The header that identifies a scraper. Prometheus and compatible tools send it with each scrape.
   */
  private static final String SCRAPER_HEADER = "X-Prometheus-Scrape-Timeout-Seconds";

  private Scrapes() {}

  static CompletionStage<String> metrics(CurrentPage page, MultiMap headers) {
    return headers.contains(SCRAPER_HEADER)
        ? CompletableFuture.completedFuture(page.lastMetrics().orElse(""))
        : page.metrics();
  }
}
