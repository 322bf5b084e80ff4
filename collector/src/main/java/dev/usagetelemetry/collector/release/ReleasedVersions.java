package dev.usagetelemetry.collector.release;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions that a vendor has released, by product. Reads the lines as people write them: {@code
 * kafka 4.4.0}, {@code Apache Kafka: v4.4.0}, {@code kafka,4.4.0,4.3.1}. Behind a version may stand
 * the dates of its release and of the end of its support.
 */
public final class ReleasedVersions {

  private static final Logger LOG = LoggerFactory.getLogger(ReleasedVersions.class);

  private static final Pattern COMMENT = Pattern.compile("(^|\\s)(#|//).*");

  private static final String BLANKS = "[\\s,;:=|@\"'`*]+|(?<=^|\\s)-(?=\\s)";

  /**
   * A hyphen may belong to a version, as in {@code 5.0-BETA-1}. So only a line that makes no sense
   * otherwise is split there too, as in {@code kafka-4.4.0}.
   */
  private static final List<Pattern> BETWEEN_WORDS =
      List.of(Pattern.compile(BLANKS), Pattern.compile(BLANKS + "|(?<=[a-zA-Z])[-/](?=v?\\d)"));

  private static final String VENDOR = "apache";

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  private final Map<String, Release> releases = new HashMap<>();

  private ReleasedVersions() {}

  /** Reads a file, and logs the number of each line that it does not understand. */
  public static ReleasedVersions in(Path file, Products products) throws IOException {
    var released = new ReleasedVersions();
    var names = names(products);
    var lines = TextFile.read(file).lines().toList();
    for (var number = 1; number <= lines.size(); number++) {
      var line = COMMENT.matcher(lines.get(number - 1)).replaceFirst("");
      if (!words(line, BETWEEN_WORDS.get(0)).isEmpty()
          && BETWEEN_WORDS.stream()
              .noneMatch(between -> released.add(words(line, between), names))) {
        LOG.warn(
            "{}, line {}, is not a known product with its versions, such as \"kafka 4.4.0\"",
            file,
            number);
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

  private static List<String> words(String line, Pattern between) {
    return between.splitAsStream(line).filter(word -> !word.isEmpty()).toList();
  }

  private boolean add(List<String> words, Map<String, Product> names) {
    for (var end = words.size() - 1; end > 0; end--) {
      var product = names.get(name(String.join("", words.subList(0, end))));
      var told =
          product == null
              ? List.<Release>of()
              : releases(product, words.subList(end, words.size()));
      for (var release : told) {
        releases.put(requireNonNull(product).id() + " " + release.version(), release);
      }
      if (!told.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Versions, each with up to two dates behind it; none if anything else is there. */
  private static List<Release> releases(Product product, List<String> words) {
    var releases = new ArrayList<Release>();
    for (var word : words) {
      var date = date(word);
      var last = releases.isEmpty() ? null : releases.remove(releases.size() - 1);
      if (date == null && isVersion(product, word)) {
        if (last != null) {
          releases.add(last);
        }
        releases.add(new Release(plain(word), null, null));
      } else if (date == null || last == null || last.supportEnds() != null) {
        return List.of();
      } else if (last.date() == null) {
        releases.add(new Release(last.version(), date, null));
      } else {
        releases.add(new Release(last.version(), last.date(), date));
      }
    }
    return releases;
  }

  private static @Nullable LocalDate date(String word) {
    try {
      return DATE.matcher(word).matches() ? LocalDate.parse(word) : null;
    } catch (DateTimeException notInTheCalendar) {
      return null;
    }
  }

  private static boolean isVersion(Product product, String word) {
    var pattern = product.document().at("/properties/version/pattern").asString("");
    return Pattern.compile(pattern).matcher(word).find();
  }

  /** {@code v4.4.0} and {@code 4.4.0} are one version. */
  public static String plain(String version) {
    return version.replaceFirst("^[vV](?=\\d)", "");
  }

  /** The products by their ids and by the names that people know. */
  private static Map<String, Product> names(Products products) {
    var names = new HashMap<String, Product>();
    for (var product : products.all()) {
      var name = name(product.name());
      names.putIfAbsent(name, product);
      if (name.startsWith(VENDOR)) {
        names.putIfAbsent(name.substring(VENDOR.length()), product);
      }
    }
    products.all().forEach(product -> names.put(name(product.id()), product));
    return names;
  }

  private static String name(@Nullable String text) {
    return String.valueOf(text).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
