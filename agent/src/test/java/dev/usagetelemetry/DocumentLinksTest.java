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

/** Checks that every link between documents resolves, including its heading. */
class DocumentLinksTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```");

  @Test
  void every_link_resolves() throws IOException {
    var broken = new ArrayList<String>();
    for (var page : pages()) {
      var links = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""));
      while (links.find()) {
        if (!links.group(1).contains("://") && !resolves(page, links.group(1))) {
          broken.add(PROJECT.relativize(page) + ": " + links.group(1));
        }
      }
    }
    assertThat(broken).isEmpty();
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
