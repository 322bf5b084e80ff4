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

  public static final Advisories NONE = new Advisories(Map.of(), List.of(), Set.of());

  /**
   * A location of OSV records, from the option {@code --advisories}.
   *
   * @param product the id or name of the product that the records are about; null to decide by
   *     their packages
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
   * Reads the advisories from all sources.
   *
   * @param now the current time; records that were withdrawn before it are ignored
   * @throws IOException with a one-line reason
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
   * Fails if a source is empty now but was not in {@code before}, which most likely means a failed
   * download.
   */
  public void requireNoneEmptiedSince(Advisories before) throws IOException {
    for (var source : emptySources) {
      if (!before.emptySources.contains(source)) {
        throw new IOException(source + " has no records any more");
      }
    }
  }

  public boolean areGiven() {
    return !ages.isEmpty() || !emptySources.isEmpty();
  }

  /**
   * Returns the oldest downloaded source of advisories, or else the oldest other source, or empty
   * if no source has a date.
   */
  public Optional<AsOf> asOf() {
    return AsOf.oldest(ages);
  }

  /**
   * Returns a product's advisories, sorted by severity, score and date. Returns empty if no source
   * covers the product.
   */
  public Optional<List<Advisory>> of(String product) {
    return Optional.ofNullable(byProduct.get(product)).map(OfProduct::advisories);
  }

  /**
   * Returns a product's version ranges, oldest first, that cannot count as unaffected because the
   * advisories are incomplete.
   */
  public List<VersionRange> unclear(String product) {
    var known = byProduct.get(product);
    return known == null ? List.of(VersionRange.ALL) : known.unclear();
  }
}
