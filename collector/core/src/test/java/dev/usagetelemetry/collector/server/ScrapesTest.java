package dev.usagetelemetry.collector.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.HandTurnedClock;
import dev.usagetelemetry.collector.export.SyntheticFigures;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.page.CurrentPage;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScrapesTest {

  private final HandTurnedClock clock = new HandTurnedClock("2026-11-27T12:00:00Z");
  private final ArrayDeque<Runnable> work = new ArrayDeque<>();
  private final CurrentPage page = new CurrentPage(this::make, () -> 0, null, work::add, clock);
  private int made;

  private Figures make() {
    var day = LocalDate.of(2026, 11, 27);
    return SyntheticFigures.of(day, day, ++made, SyntheticFigures.versions(List.of(), List.of()));
  }

  @Test
  void a_scrape_starts_a_new_page_and_never_waits_for_it() {
    assertThat(scrape()).isEmpty();
    work.remove().run();
    clock.turn(Duration.ofMinutes(1));

    assertThat(scrape()).contains("nodes{product=\"kafka\"} 1\n");
    work.remove().run();
    assertThat(scrape()).contains("nodes{product=\"kafka\"} 2\n");
  }

  @Test
  void a_script_waits_for_the_first_page() {
    var answer = Scrapes.metrics(page, MultiMap.caseInsensitiveMultiMap()).toCompletableFuture();
    assertThat(answer).isNotDone();

    work.remove().run();
    assertThat(answer.getNow("")).contains("nodes{product=\"kafka\"} 1\n");
  }

  private String scrape() {
    var headers =
        MultiMap.caseInsensitiveMultiMap().add("X-Prometheus-Scrape-Timeout-Seconds", "10");
    return Scrapes.metrics(page, headers).toCompletableFuture().getNow("waits");
  }
}
