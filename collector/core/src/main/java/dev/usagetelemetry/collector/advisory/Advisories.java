package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.AsOf;
import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The known vulnerabilities of products, components and libraries. */
public final class Advisories {

  /** Of no product. */
  public static final Advisories NONE = new Advisories(Map.of(), List.of(), Set.of());

  /**
   * Where some records are.
   *
   * @param product the id or the name of the one that they are about; null if their packages tell
   * @param path a file, a zip or a folder
   */
  public record Source(@Nullable String product, Path path) {}

  record OfProduct(List<Advisory> advisories, List<VersionRange> unclear) {}

  private final Map<String, OfProduct> byProduct;

  private final List<AsOf> ages;
  private final Set<Path> emptySources;

  private Advisories(Map<String, OfProduct> byProduct, List<AsOf> ages, Set<Path> emptySources) {
    this.byProduct = Map.copyOf(byProduct);
    this.ages = ages;
    this.emptySources = emptySources;
  }

  /**
   * Reads them.
   *
   * @param now records that are withdrawn by then do not count
   * @throws IOException with one line that names the cause
   */
  public static Advisories in(
      List<Source> sources, Products products, Instant now, Consumer<String> warnings)
      throws IOException {
    if (sources.isEmpty()) {
      return NONE;
    }
    var byProduct = new HashMap<String, OfProduct>();
    var read = Attribution.of(sources, products.withUnchosen(), now, warnings);
    read.byProduct()
        .forEach(
            (id, records) -> byProduct.put(id, records.merged(Library.shortId(id), now, warnings)));
    return new Advisories(byProduct, read.ages(), read.empty());
  }

  /**
   * A source may begin empty, but one that loses all its records is most likely a failed download.
   */
  public void requireNoneEmptiedSince(Advisories before) throws IOException {
    for (var source : emptySources) {
      if (!before.emptySources.contains(source)) {
        throw new IOException(source + " has no records any more");
      }
    }
  }

  /** Whether there is any source, if only an empty one. */
  public boolean areGiven() {
    return !ages.isEmpty() || !emptySources.isEmpty();
  }

  /** How new they are; empty if there are none. */
  public Optional<AsOf> asOf() {
    return AsOf.oldest(ages);
  }

  /** Those of a product, by severity, then score, then date; empty if nothing was given. */
  public Optional<List<Advisory>> of(String product) {
    return Optional.ofNullable(byProduct.get(product)).map(OfProduct::advisories);
  }

  /** The versions of a product that more advisories may affect than is known, the oldest first. */
  public List<VersionRange> unclear(String product) {
    var known = byProduct.get(product);
    return known == null ? List.of(VersionRange.ALL) : known.unclear();
  }
}
