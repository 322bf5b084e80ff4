package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.advisory.OsvRecord.Affected;
import dev.usagetelemetry.collector.schema.Product;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Picks the packages that have a product's version numbers. A record may also list a library that
 * embeds the product, or Debian's package of it, whose numbers mean something else.
 */
final class Packages {

  private static final Set<String> ECOSYSTEMS = Set.of("", "maven", "bitnami", "git");
  private static final Pattern NO_LETTER = Pattern.compile("[^a-z0-9]|^(apache|eclipse)\\b");
  private static final int NAMED_IN_A_WARNING = 5;

  private Packages() {}

  /**
   * Those of Maven and Bitnami that are named like the product, with the rest of their Maven
   * groups; all of them if none is.
   */
  static Predicate<Affected> of(Product product, List<OsvRecord> records, Consumer<String> warnings)
      throws IOException {
    var all = records.stream().flatMap(each -> each.affected().stream()).toList();
    var known = all.stream().filter(Packages::isOfKnownEcosystem).toList();
    if (known.isEmpty() && !all.isEmpty()) {
      throw new IOException(
          "the advisories of %s have no package of Maven or Bitnami, only: %s"
              .formatted(product.id(), names(all)));
    }
    var names = List.of(letters(product.id()), letters(product.name()));
    var groups =
        known.stream()
            .map(Affected::name)
            .distinct()
            .filter(name -> names.stream().anyMatch(own -> isIn(own, letters(name))))
            .map(Packages::group)
            .collect(Collectors.toSet());
    Predicate<Affected> counts =
        each ->
            isOfKnownEcosystem(each)
                && (groups.isEmpty()
                    || each.name().isEmpty()
                    || groups.contains(group(each.name())));
    var others = all.stream().filter(counts.negate()).toList();
    if (!others.isEmpty()) {
      warnings.accept(
          "These packages are not %s, and are left out: %s".formatted(product.id(), names(others)));
    }
    if (groups.isEmpty() && known.stream().anyMatch(each -> !each.name().isEmpty())) {
      warnings.accept(
          "No package is named like %s, so all count as it: %s"
              .formatted(product.id(), names(known)));
    }
    return counts;
  }

  private static boolean isIn(String own, String name) {
    return !own.isEmpty() && name.contains(own);
  }

  /** Maven's may name a repository after a colon. */
  private static boolean isOfKnownEcosystem(Affected affected) {
    return ECOSYSTEMS.contains(group(affected.ecosystem()).toLowerCase(Locale.ROOT));
  }

  private static String group(String name) {
    return name.split(":", 2)[0];
  }

  private static String letters(String name) {
    return NO_LETTER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  private static String names(Collection<Affected> packages) {
    var names = new TreeSet<String>();
    packages.forEach(each -> names.add("%s (%s)".formatted(each.name(), each.ecosystem())));
    var first = names.stream().limit(NAMED_IN_A_WARNING).collect(Collectors.joining(", "));
    var more = names.size() - NAMED_IN_A_WARNING;
    return more > 0 ? "%s and %d more".formatted(first, more) : first;
  }
}
