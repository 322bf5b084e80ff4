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

  /**
   * A page in all its forms.
   *
   * @param note says why there is no newer one; empty unless making one has failed
   * @param from and {@code until} are the times between which it is reused. A clock may also jump
   *     back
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

  /** A failure whose cause readers may know. */
  public static final class Explained extends Exception {
    private final String forReaders;

    /**
     * The log gets the message of the cause.
     *
     * @param forReaders a constant without markup, since it becomes a part of the page
     */
    public Explained(String forReaders, Exception cause) {
      super(cause.getMessage(), cause);
      this.forReaders = forReaders;
    }
  }

  private final Callable<Figures> maker;
  private final Executor executor;
  private final Clock clock;
  private @Nullable Made last;
  private @Nullable CompletableFuture<Made> next;
  private Duration tookBefore = Duration.ZERO;
  private Duration usual = Duration.ZERO;
  private volatile boolean hasFailed;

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
      last = last.reused(last.note(), Instant.MIN, Instant.MIN);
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
    return usual.compareTo(MOMENT) > 0
        ? CompletableFuture.completedFuture(before)
        : made.copy().completeOnTimeout(before, MOMENT.toMillis(), TimeUnit.MILLISECONDS);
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

  /** An old page is better than none, if it says that it is old. */
  private synchronized @Nullable Made keepLast(Throwable failure) {
    var note =
        "<p role=\"note\"><b>Note:</b> This page is out of date. A new one cannot be made: %s.</p>"
            .formatted(cause(failure));
    var now = clock.instant();
    return last == null ? null : last.reused(note, now, now.plus(reuse(tookBefore)));
  }

  /** Why a page could not be made, in words that anybody may read. */
  public static String cause(Throwable failure) {
    var own = failure instanceof CompletionException ? failure.getCause() : failure;
    return own instanceof Explained explained
        ? explained.forReaders
        : "the log of the collector has the cause";
  }

  /** Whether the last attempt at a page has failed. */
  public boolean hasFailed() {
    return hasFailed;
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
