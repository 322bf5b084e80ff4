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
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders the page on request, and caches it for twenty times as long as rendering takes (at least
 * two seconds), so that readers cannot keep the machine busy. Once a page exists, no request waits
 * more than two seconds for a newer one.
 */
public final class CurrentPage {

  private static final Logger LOG = LoggerFactory.getLogger(CurrentPage.class);
  private static final int CACHE_TIME_FACTOR = 20;
  private static final Duration MIN_CACHE_TIME = Duration.ofSeconds(2);

  private static final Duration MAX_WAIT = Duration.ofSeconds(2);
  private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

  /**
   * A rendered page as HTML, JSON and metrics.
   *
   * @param note HTML that says why there is no newer page; empty unless rendering has failed
   * @param from the start of the period of reuse, checked because a clock may jump back
   * @param until the end of that period
   */
  private record Made(
      String plainHtml, String json, String metrics, String note, Instant from, Instant until) {
    String html() {
      return note.isEmpty()
          ? plainHtml
          : plainHtml.replaceFirst("</h1>", "$0" + Matcher.quoteReplacement(note));
    }

    Made reused(String newNote, Instant newFrom, Instant newUntil) {
      return new Made(plainHtml, json, metrics, newNote, newFrom, newUntil);
    }
  }

  /** A failure to render the page, with a reason that is safe to show to any reader. */
  public static final class Explained extends Exception {
    private final String forReaders;

    /**
     * Wraps a failure. The cause's own message goes only to the log.
     *
     * @param forReaders a constant text without markup, because it is inserted into the page
     */
    public Explained(String forReaders, Exception cause) {
      super(cause.getMessage(), cause);
      this.forReaders = forReaders;
    }
  }

  private final Callable<Figures> maker;
  private final Executor executor;
  private final Clock clock;
  private final Duration readerTimeout;
  private @Nullable Made last;
  private @Nullable CompletableFuture<Made> next;
  private Duration tookBefore = Duration.ZERO;
  private Duration usual = Duration.ZERO;
  private volatile boolean hasFailed;

  /**
   * Creates the cache. The first page is rendered on the first request.
   *
   * @param executor runs {@code maker}, and must have a single thread
   */
  public CurrentPage(Callable<Figures> maker, Executor executor, Clock clock) {
    this(maker, executor, clock, MAX_WAIT);
  }

  /** Creates a cache whose readers get the last page after {@code readerTimeout} of real time. */
  CurrentPage(Callable<Figures> maker, Executor executor, Clock clock, Duration readerTimeout) {
    this.maker = maker;
    this.executor = executor;
    this.clock = clock;
    this.readerTimeout = readerTimeout;
  }

  /**
   * Schedules an hourly check that renders an expired page again, so that no reader gets a very old
   * one.
   */
  public void renewOn(ScheduledExecutorService timer) {
    var minutes = RENEWAL_INTERVAL.toMinutes();
    var unused = timer.scheduleWithFixedDelay(this::renew, minutes, minutes, TimeUnit.MINUTES);
  }

  /** Starts a new rendering if a cached page exists and has expired. */
  synchronized void renew() {
    if (last != null) {
      var unused = current();
    }
  }

  /**
   * Queues a new rendering of the cached page, if there is one, because its inputs have changed. A
   * rendering that is under way may have missed the change, so it finishes first.
   */
  public void outdate() {
    executor.execute(this::expire);
  }

  private synchronized void expire() {
    if (last != null) {
      last = last.reused(last.note(), Instant.MIN, Instant.MIN);
    }
    renew();
  }

  public CompletionStage<String> html() {
    return current().thenApply(Made::html);
  }

  public CompletionStage<String> json() {
    return current().thenApply(Made::json);
  }

  public CompletionStage<String> metrics() {
    return current().thenApply(Made::metrics);
  }

  public synchronized Optional<String> lastMetrics() {
    return Optional.ofNullable(last).map(Made::metrics);
  }

  private synchronized CompletableFuture<Made> current() {
    var isMaking = next != null;
    var now = clock.instant();
    if (last != null && (isMaking || (!now.isBefore(last.from()) && !now.isAfter(last.until())))) {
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
    return usual.compareTo(MAX_WAIT) > 0
        ? CompletableFuture.completedFuture(before)
        : made.copy().completeOnTimeout(before, readerTimeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void make(CompletableFuture<Made> to) {
    var before = clock.instant();
    try {
      var figures = maker.call();
      var html = Page.html(figures);
      var json = Page.json(figures);
      var metrics = FigureMetrics.text(figures);
      var now = clock.instant();
      var made =
          new Made(html, json, metrics, "", now, now.plus(reuse(Duration.between(before, now))));
      hasFailed = false;
      finish(made);
      to.complete(made);
    } catch (Exception | Error failure) {
      if (!hasFailed) {
        LOG.warn(
            "The page cannot be made: {}",
            failure instanceof Explained ? failure.getMessage() : failure.toString());
      }
      hasFailed = true;
      var kept = keepLast(failure);
      finish(kept);
      if (kept == null) {
        to.completeExceptionally(failure);
      } else {
        to.complete(kept);
      }
    }
  }

  /**
   * Returns the last page with a note that it is out of date, or null if none was ever rendered.
   */
  private synchronized @Nullable Made keepLast(Throwable failure) {
    var note =
        "<p role=\"note\"><b>Note:</b> This page is out of date. A new one cannot be made: %s.</p>"
            .formatted(cause(failure));
    var now = clock.instant();
    return last == null ? null : last.reused(note, now, now.plus(reuse(tookBefore)));
  }

  /** Returns why a page could not be rendered, in words that are safe to show to any reader. */
  public static String cause(Throwable failure) {
    var own = failure instanceof CompletionException ? failure.getCause() : failure;
    return own instanceof Explained explained
        ? explained.forReaders
        : "the log of the collector has the cause";
  }

  public boolean hasFailed() {
    return hasFailed;
  }

  /**
   * Records a rendering's duration, and returns how long to cache the page, based on the faster of
   * the last two renderings. Early renderings are slow from class loading, and would keep a page
   * cached for minutes.
   */
  private synchronized Duration reuse(Duration took) {
    usual = Collections.min(List.of(took, tookBefore));
    tookBefore = took;
    return Collections.max(List.of(usual.multipliedBy(CACHE_TIME_FACTOR), MIN_CACHE_TIME));
  }

  private synchronized void finish(@Nullable Made made) {
    next = null;
    if (made != null) {
      last = made;
    }
  }
}
