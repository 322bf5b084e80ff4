package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the current page on request, and reuses it for twenty times as long as a page takes to
 * make. So readers cannot keep the machine busy. Once there is a page, only the reader who asks for
 * a new one waits, for a moment at most, and only if pages are usually made that fast.
 */
public final class CurrentPage {

  private static final Logger LOG = LoggerFactory.getLogger(CurrentPage.class);
  private static final int RATIO = 20;
  private static final Duration SHORTEST = Duration.ofSeconds(2);

  private static final Duration MOMENT = Duration.ofSeconds(2);
  private static final Duration BETWEEN_RENEWALS = Duration.ofHours(1);

  private record Made(String html, String json, String metrics, Instant until) {}

  private final Callable<Figures> maker;
  private final Executor executor;
  private final Clock clock;
  private @Nullable Made last;
  private @Nullable CompletableFuture<Made> next;
  private Duration tookBefore = Duration.ZERO;
  private Duration usual = Duration.ZERO;

  /**
   * Makes nothing yet.
   *
   * @param executor runs the maker, on one thread
   */
  public CurrentPage(Callable<Figures> maker, Executor executor, Clock clock) {
    this.maker = maker;
    this.executor = executor;
    this.clock = clock;
  }

  /** Renews the page every hour, so that a reader who does not wait never gets an old one. */
  public void renewOn(ScheduledExecutorService timer) {
    var minutes = BETWEEN_RENEWALS.toMinutes();
    var unused = timer.scheduleWithFixedDelay(this::renew, minutes, minutes, TimeUnit.MINUTES);
  }

  /** Makes none for a collector whose page nobody reads. */
  synchronized void renew() {
    if (last != null) {
      var unused = current();
    }
  }

  /**
   * Makes the page anew, since what it is made from has changed. One that is being made may lack
   * that, so this comes after it.
   */
  public void outdate() {
    executor.execute(this::expire);
  }

  private synchronized void expire() {
    if (last != null) {
      last = new Made(last.html(), last.json(), last.metrics(), Instant.MIN);
    }
    renew();
  }

  /** The page for people. */
  public CompletionStage<String> html() {
    return current().thenApply(Made::html);
  }

  /** The figures for programs. */
  public CompletionStage<String> json() {
    return current().thenApply(Made::json);
  }

  /** The figures for Prometheus. */
  public CompletionStage<String> metrics() {
    return current().thenApply(Made::metrics);
  }

  /** The figures for Prometheus that were made last; empty before the first ones. */
  public synchronized Optional<String> lastMetrics() {
    return Optional.ofNullable(last).map(Made::metrics);
  }

  private synchronized CompletableFuture<Made> current() {
    var isMaking = next != null;
    if (last != null && (isMaking || !clock.instant().isAfter(last.until()))) {
      return CompletableFuture.completedFuture(last);
    }
    if (next != null) {
      return next;
    }
    var made = new CompletableFuture<Made>();
    next = made;
    var before = last;
    executor.execute(() -> make(made));
    if (before == null) {
      return made;
    }
    return usual.compareTo(MOMENT) > 0
        ? CompletableFuture.completedFuture(before)
        : made.copy().completeOnTimeout(before, MOMENT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void make(CompletableFuture<Made> to) {
    try {
      var before = clock.instant();
      var figures = maker.call();
      var html = Page.html(figures);
      var json = Page.json(figures);
      var metrics = FigureMetrics.text(figures);
      var now = clock.instant();
      var made = new Made(html, json, metrics, now.plus(reuse(Duration.between(before, now))));
      finish(made);
      to.complete(made);
    } catch (Exception | Error failure) {
      LOG.warn("The page cannot be made: {}", failure.toString());
      finish(null);
      to.completeExceptionally(failure);
    }
  }

  /**
   * The shorter of two times counts: the first page, and the first one with data, mostly load
   * classes, and would hide the servers of a trial for minutes.
   */
  private synchronized Duration reuse(Duration took) {
    usual = Collections.min(List.of(took, tookBefore));
    tookBefore = took;
    return Collections.max(List.of(usual.multipliedBy(RATIO), SHORTEST));
  }

  private synchronized void finish(@Nullable Made made) {
    next = null;
    if (made != null) {
      last = made;
    }
  }
}
