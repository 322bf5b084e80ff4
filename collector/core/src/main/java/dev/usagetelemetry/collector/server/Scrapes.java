package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.page.CurrentPage;
import io.vertx.core.MultiMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers requests for the figures as metrics. A monitor gives up after ten seconds, and the page
 * of a large fleet takes longer. So a scrape starts a new page, and gets the last one.
 */
final class Scrapes {

  /** Prometheus and its relatives send it with each scrape. */
  private static final String OF_A_MONITOR = "X-Prometheus-Scrape-Timeout-Seconds";

  private Scrapes() {}

  static CompletionStage<String> metrics(CurrentPage page, MultiMap headers) {
    var next = page.metrics().toCompletableFuture();
    var last = page.lastMetrics();
    if (headers.contains(OF_A_MONITOR) && !next.isDone()) {
      return CompletableFuture.completedFuture(last.orElse(""));
    }
    return next;
  }
}
