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
 * Picks a product's own packages from the OSV records given for it. Other packages there, such as
 * Debian's build of the product, have version numbers that mean something else.
 */
final class GivenPackages {

  /**
   * Records with more Maven groups than this are taken for a general database, not for one vendor's
   * advisories.
   */
  private static final int MAX_GROUPS = 10;

  private GivenPackages() {}

  /**
   * Returns the packages among {@code all} whose affected versions count for the product. If the
   * product's schema names no package, they are guessed from its id and name.
   */
  static Set<OsvPackage> of(
      String id, String name, Set<OsvPackage> all, Packages packages, Consumer<String> warnings)
      throws IOException {
    var upstream = filter(all, each -> each.hasUpstreamVersions() && !each.isUnnamed());
    var own = filter(all, each -> packages.owners(each).contains(id));
    if (own.isEmpty()
        && !all.isEmpty()
        && all.stream().noneMatch(OsvPackage::hasUpstreamVersions)) {
      throw new IOException(
          "the advisories of %s have no package of Maven or Bitnami, only: %s"
              .formatted(id, ShortList.of(all)));
    }
    var names = List.of(words(id), words(name));
    var isGuessed = own.isEmpty() && !packages.areNamedBy(id);
    // Also match by name, because records sometimes give the product's name as the package.
    own.addAll(
        isGuessed
            ? likeliest(upstream, names)
            : filter(upstream, each -> names.contains(words(each.name()))));
    var others = filter(all, each -> !own.contains(each) && !each.isUnnamed());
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
                  urls.isEmpty() ? "none" : ShortList.of(urls),
                  others.isEmpty() ? "" : "; these do not: " + ShortList.of(others)));
    } else if (!others.isEmpty()) {
      warnings.accept(
          "These packages are not %s, and are left out: %s".formatted(id, ShortList.of(others)));
    }
    own.addAll(filter(all, OsvPackage::isUnnamed));
    return own;
  }

  /**
   * Guesses the packages of a product whose schema names none: those of the Maven groups in which a
   * package resembles the product's name, or else all packages if there are few groups.
   */
  private static Set<OsvPackage> likeliest(Set<OsvPackage> all, List<String> names) {
    var alike =
        filter(
            all,
            each ->
                Stream.of(each.name().split("[.:/]", -1))
                        .map(GivenPackages::words)
                        .anyMatch(names::contains)
                    || names.stream()
                        .anyMatch(words(each.name().replaceFirst(".*:", ""))::startsWith));
    var groups =
        (alike.isEmpty() ? filter(all, each -> hasWords(each, names)) : alike)
            .stream().map(GivenPackages::group).collect(toSet());
    var takesAll =
        groups.isEmpty() && all.stream().map(GivenPackages::group).distinct().count() <= MAX_GROUPS;
    return filter(all, each -> takesAll || groups.contains(group(each)));
  }

  private static boolean hasWords(OsvPackage of, List<String> names) {
    var own = words(of.name());
    return names.stream()
        .anyMatch(name -> own.contains(name) || own.contains(words(name.replace(" ", ""))));
  }

  private static String group(OsvPackage of) {
    return of.name().split(":", 2)[0];
  }

  /**
   * Returns a name as lowercase words surrounded by spaces, so that {@code contains} matches only
   * whole words.
   */
  private static String words(String name) {
    return " " + name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip() + " ";
  }

  private static Set<OsvPackage> filter(Set<OsvPackage> all, Predicate<OsvPackage> isWanted) {
    return all.stream().filter(isWanted).collect(Collectors.toCollection(HashSet::new));
  }
}
