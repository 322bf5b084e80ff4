package dev.usagetelemetry.collector.cli;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A running collector's schemas, version lists and advisories. Each kind is reloaded when its files
 * change, even if another kind is broken.
 */
final class LiveInputs {
  /**
   * A snapshot of the products, version lists, advisories and notices, valid for one day.
   *
   * @param chosen the products that {@code --products} selects from {@code all}
   */
  record State(
      Products all, Products chosen, Catalog catalog, NoticeDocuments notices, LocalDate day) {}

  private final Reloaded<Products> schemas;
  private final Reloaded<Optional<ReleasedVersions>> versions;
  private final Reloaded<Advisories> advisories;
  private final ProductChoice choice;
  private final Clock clock;
  private final List<Consumer<State>> followers = new ArrayList<>();
  private volatile State state;

  LiveInputs(
      Reloaded<Products> schemas,
      ProductChoice choice,
      ReleaseOptions releases,
      MeterRegistry metrics,
      Clock clock)
      throws IOException {
    this.schemas = schemas;
    this.choice = choice;
    this.clock = clock;
    this.versions = releases.versions(schemas::get, metrics);
    this.advisories = releases.advisories(schemas::get, metrics);
    this.state = combined();
  }

  State state() {
    return state;
  }

  /** Returns a supplier of a value that {@code maker} recomputes whenever the state changes. */
  synchronized <T> Supplier<T> derived(Function<State, T> maker) {
    var value = new AtomicReference<>(maker.apply(state));
    followers.add(next -> value.set(maker.apply(next)));
    return () -> requireNonNull(value.get());
  }

  /**
   * Reloads changed files, and returns whether the state has changed. It also changes with each new
   * day, because notices leave out releases that are dated in the future.
   */
  synchronized boolean refresh() {
    var hasSchemas = schemas.refresh(false);
    var hasVersions = versions.refresh(hasSchemas);
    var hasAdvisories = advisories.refresh(hasSchemas);
    var isNew =
        hasSchemas || hasVersions || hasAdvisories || !LocalDate.now(clock).equals(state.day());
    if (isNew) {
      state = combined();
      followers.forEach(follower -> follower.accept(state));
    }
    return isNew;
  }

  private State combined() {
    var chosen = choice.of(schemas.get());
    var catalog = new Catalog(versions.get().orElse(null), advisories.get());
    var today = LocalDate.now(clock);
    catalog.reportStale(today, ReleaseOptions::warn);
    return new State(
        schemas.get(),
        chosen,
        catalog,
        NoticeDocuments.of(chosen, catalog, today, ReleaseOptions::warn),
        today);
  }
}
