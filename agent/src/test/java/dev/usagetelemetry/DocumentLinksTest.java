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

/** Checks that every link between documents resolves, and that the index lacks no page. */
class DocumentLinksTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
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
  void the_users_or_the_contributors_index_lists_every_page_or_the_index_of_its_folder()
      throws IOException {
    var index = PROJECT.resolve("docs/README.md");
    var unlisted = new HashSet<>(pages());
    unlisted.remove(index);
    var all = new ArrayList<>(linkedFrom(index));
    all.addAll(linkedFrom(PROJECT.resolve("CONTRIBUTING.md")));
    for (var listed : all) {
      unlisted.remove(listed);
      var folder = listed.getParent();
      if (listed.endsWith("README.md") && index.getParent().equals(folder.getParent())) {
        linkedFrom(listed).stream()
            .filter(page -> page.startsWith(folder))
            .forEach(unlisted::remove);
      }
    }

    assertThat(unlisted).as("pages that no index leads to").isEmpty();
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
    for (var folder : List.of(PROJECT, PROJECT.resolve("servers"), PROJECT.resolve("docs"))) {
      try (Stream<Path> files = Files.walk(folder, folder.endsWith("docs") ? 4 : 1)) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    return pages;
  }

  private static boolean resolves(Path page, String link) throws IOException {
    var hash = link.indexOf('#');
    var file = hash == 0 ? page : page.resolveSibling(hash < 0 ? link : link.substring(0, hash));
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
