package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions that a vendor has released, by product. */
public final class ReleasedVersions {

  private static final Logger LOG = LoggerFactory.getLogger(ReleasedVersions.class);

  /** No list has such a line, and reading it would take long. */
  private static final int LONGEST_LINE = 10_000;

  private final Map<String, Release> releases = new HashMap<>();

  private ReleasedVersions() {}

  /** Reads a file, and logs the number of each line that it does not understand. */
  public static ReleasedVersions in(Path file, Products products) throws IOException {
    return in(file, products, LOG::warn);
  }

  static ReleasedVersions in(Path file, Products products, Consumer<String> warnings)
      throws IOException {
    var released = new ReleasedVersions();
    var reader = new LineReader(products);
    var lines = TextFile.read(file).lines().toList();
    for (var number = 1; number <= lines.size(); number++) {
      var line = lines.get(number - 1);
      var entries = line.length() > LONGEST_LINE ? null : reader.read(line).orElse(null);
      var place = file + ", line " + number + ", ";
      if (entries == null) {
        warnings.accept(
            place + "is not a known product with its versions, such as \"kafka 4.4.0\"");
        continue;
      } else if (entries.stream().anyMatch(Entry::isAmbiguous)) {
        warnings.accept(
            place
                + "has an ambiguous date, which is left out: write year, month and day, as in 2026-12-31");
      }
      for (var entry : entries) {
        var release = entry.release();
        released.releases.put(entry.product().id() + " " + release.version(), release);
      }
    }
    return released;
  }

  /** Whether a version of a product is in the list. */
  public boolean contain(String product, String version) {
    return release(product, version).isPresent();
  }

  /** The releases of a product, the newest first. */
  public List<Release> of(String product) {
    return releases.entrySet().stream()
        .filter(release -> release.getKey().startsWith(product + " "))
        .map(Map.Entry::getValue)
        .sorted(Comparator.comparing(Release::version, new VersionOrder().reversed()))
        .toList();
  }

  Optional<Release> release(String product, String version) {
    return Optional.ofNullable(releases.get(product + " " + plain(version)));
  }

  /** {@code v4.4.0} and {@code 4.4.0} are one version. */
  public static String plain(String version) {
    return version.replaceFirst("^[vV](?=\\d)", "");
  }
}
