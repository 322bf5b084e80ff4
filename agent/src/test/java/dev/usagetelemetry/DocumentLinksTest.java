package dev.usagetelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every link between documents resolves, and that no page is missing from the indexes.
 */
class DocumentLinksTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Path COLLECTOR = PROJECT.resolve("collector");

  /** The folder of each product. The collector is an add-on, whose folder may be deleted. */
  private static final List<Path> PRODUCTS =
      Stream.of(PROJECT, COLLECTOR).filter(Files::exists).toList();

  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```");

  @Test
  void every_link_resolves() throws IOException {
    var broken = new ArrayList<String>();
    for (var page : pages()) {
      for (var link : localLinks(page)) {
        if (!resolves(page, link)) {
          broken.add(PROJECT.relativize(page) + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void an_index_leads_to_every_page() throws IOException {
    var unlisted = new HashSet<>(pages());
    unlisted.remove(PROJECT.resolve("README.md"));
    for (var index : inEachProduct("README.md", "CONTRIBUTING.md")) {
      for (var listed : linkedFrom(index)) {
        unlisted.remove(listed);
        if (isIndexOfItsFolder(listed)) {
          linkedFrom(listed).stream()
              .filter(page -> page.startsWith(listed.getParent()))
              .forEach(unlisted::remove);
        }
      }
    }

    assertThat(unlisted).as("pages that no index leads to").isEmpty();
  }

  @Test
  void no_page_for_users_names_a_test_class() throws IOException {
    var testClass = Pattern.compile("`[A-Z]\\w+(Test|IT)`");
    var naming = new ArrayList<Path>();
    for (var page : pages()) {
      var isForUsers =
          page.equals(COLLECTOR.resolve("README.md"))
              || inEachProduct("docs").stream().anyMatch(page::startsWith);
      if (isForUsers && testClass.matcher(Files.readString(page)).find()) {
        naming.add(PROJECT.relativize(page));
      }
    }
    assertThat(naming).isEmpty();
  }

  /** The README of a folder such as docs/servers lists that folder's pages. */
  private static boolean isIndexOfItsFolder(Path page) {
    var product = page.startsWith(COLLECTOR) ? COLLECTOR : PROJECT;
    return page.endsWith("README.md") && product.relativize(page).getNameCount() == 3;
  }

  private static List<Path> inEachProduct(String... names) {
    return PRODUCTS.stream().flatMap(product -> Stream.of(names).map(product::resolve)).toList();
  }

  private static List<Path> linkedFrom(Path page) throws IOException {
    return localLinks(page).stream()
        .map(link -> page.resolveSibling(link.replaceFirst("#.*", "")).normalize())
        .toList();
  }

  private static List<String> localLinks(Path page) throws IOException {
    return LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""))
        .results()
        .map(link -> link.group(1))
        .filter(link -> !link.contains("://"))
        .toList();
  }

  private static List<Path> pages() throws IOException {
    var pages = new ArrayList<Path>();
    addPages(PROJECT.resolve("servers"), 1, pages);
    for (var folder : PRODUCTS) {
      addPages(folder, 1, pages);
    }
    for (var folder : inEachProduct("docs", "contributing")) {
      addPages(folder, 4, pages);
    }
    return pages;
  }

  private static void addPages(Path folder, int depth, List<Path> pages) throws IOException {
    try (Stream<Path> files = Files.walk(folder, depth)) {
      files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }
  }

  private static boolean resolves(Path page, String link) throws IOException {
    var hash = link.indexOf('#');
    var file = hash == 0 ? page : page.resolveSibling(hash < 0 ? link : link.substring(0, hash));
    if (!PRODUCTS.contains(COLLECTOR) && file.normalize().startsWith(COLLECTOR)) {
      return true;
    }
    return Files.exists(file) && (hash < 0 || headings(file).contains(link.substring(hash + 1)));
  }

  /** The anchors that code hosts make of a page's headings. */
  private static Set<String> headings(Path page) throws IOException {
    var headings = new HashSet<String>();
    for (var line : Files.readAllLines(page)) {
      if (line.startsWith("#")) {
        headings.add(
            line.replaceFirst("^#+ ", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-'));
      }
    }
    return headings;
  }
}
