package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Picks a product's packages from the records that were given for it. These may also list a library
 * that embeds the product, or Debian's package of it, whose numbers mean something else.
 */
final class GivenPackages {

  /** Records of more Maven groups are a database, and not those of one vendor. */
  private static final int MOST_GROUPS = 10;

  private GivenPackages() {}

  /**
   * Those that it names, and entries without a package.
   *
   * @param name of the product, as people know it
   */
  static Set<OsvPackage> of(
      String id, String name, Set<OsvPackage> all, Packages packages, Consumer<String> warnings)
      throws IOException {
    var upstream = some(all, each -> each.hasUpstreamVersions() && !each.isUnnamed());
    var own = some(all, each -> packages.owners(each).contains(id));
    if (own.isEmpty()
        && !all.isEmpty()
        && all.stream().noneMatch(OsvPackage::hasUpstreamVersions)) {
      throw new IOException(
          "the advisories of %s have no package of Maven or Bitnami, only: %s"
              .formatted(id, Few.of(all)));
    }
    var names = List.of(words(id), words(name));
    var isGuessed = own.isEmpty() && !packages.areNamedBy(id);
    // People who write a record also put the product's own name in the place of a package.
    own.addAll(
        isGuessed
            ? likeliest(upstream, names)
            : some(upstream, each -> names.contains(words(each.name()))));
    var others = some(all, each -> !own.contains(each) && !each.isUnnamed());
    var urls = own.stream().flatMap(each -> each.urls().stream().limit(1)).collect(toSet());
    if (isGuessed
        && !upstream.isEmpty()
        && (urls.size() > 1
            || !others.isEmpty()
            || own.stream().noneMatch(each -> hasWords(each, names)))) {
      warnings.accept(
          "The schema of %s names no package, so these count as it: %s%s. Name its own under \"packages\" in its profile"
              .formatted(
                  id,
                  urls.isEmpty() ? "none" : Few.of(urls),
                  others.isEmpty() ? "" : "; these do not: " + Few.of(others)));
    } else if (!others.isEmpty()) {
      warnings.accept(
          "These packages are not %s, and are left out: %s".formatted(id, Few.of(others)));
    }
    own.addAll(some(all, OsvPackage::isUnnamed));
    return own;
  }

  /**
   * For a schema that names none: the Maven groups that have the product's name or an artifact that
   * begins with it, or else those with that name among their words, or else all.
   */
  private static Set<OsvPackage> likeliest(Set<OsvPackage> all, List<String> names) {
    var alike =
        some(
            all,
            each ->
                Stream.of(each.name().split("[.:/]", -1))
                        .map(GivenPackages::words)
                        .anyMatch(names::contains)
                    || names.stream()
                        .anyMatch(words(each.name().replaceFirst(".*:", ""))::startsWith));
    var groups =
        (alike.isEmpty() ? some(all, each -> hasWords(each, names)) : alike)
            .stream().map(GivenPackages::group).collect(toSet());
    var takesAll =
        groups.isEmpty()
            && all.stream().map(GivenPackages::group).distinct().count() <= MOST_GROUPS;
    return some(all, each -> takesAll || groups.contains(group(each)));
  }

  private static boolean hasWords(OsvPackage of, List<String> names) {
    var own = words(of.name());
    return names.stream()
        .anyMatch(name -> own.contains(name) || own.contains(words(name.replace(" ", ""))));
  }

  private static String group(OsvPackage of) {
    return of.name().split(":", 2)[0];
  }

  /** In lower case, each between blanks. */
  private static String words(String name) {
    return " " + name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip() + " ";
  }

  private static Set<OsvPackage> some(Set<OsvPackage> all, Predicate<OsvPackage> isWanted) {
    return all.stream().filter(isWanted).collect(Collectors.toCollection(HashSet::new));
  }
}
