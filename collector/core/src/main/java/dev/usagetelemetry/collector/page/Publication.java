package dev.usagetelemetry.collector.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Writes the page, the figures and the lists of collected fields as static files for any web
 * server.
 */
public final class Publication {

  private static final Pattern OWN_LIST = Pattern.compile("<table class=\"dictionary\"");

  /** Matches a notice as the collector formats it: one line of JSON without spaces. */
  private static final Pattern OWN_NOTICE = Pattern.compile("\\A\\{\"product\":\"[^\\n]*}\\n\\z");

  private Publication() {}

  /**
   * Writes the page, its figures, the lists of collected fields and the notices into a folder. Each
   * file is replaced atomically, so that no reader gets half of it. Lists and notices that an
   * earlier run wrote and this run does not are removed, while files of others stay.
   *
   * @param linked the ids of products that get a list of fields even if they have no figures
   * @param withServices whether the collector stores service labels
   * @param notices the responses that a receiver can send to agents, by product id
   */
  public static void write(
      Figures figures,
      Products products,
      List<String> linked,
      boolean withServices,
      Map<String, String> notices,
      Path to)
      throws IOException {
    var lists = Files.createDirectories(to.resolve("what-we-collect"));
    var files = new LinkedHashMap<Path, String>();
    for (var product : products.all()) {
      var id = product.id();
      if (linked.contains(id)
          || figures.products().stream().anyMatch(each -> each.id().equals(id))) {
        files.put(lists.resolve(id + ".html"), DictionaryPage.html(product, withServices));
      }
    }
    notices.forEach((id, text) -> files.put(to.resolve("notices").resolve(id + ".json"), text));
    files.put(to.resolve("figures.json"), Page.json(figures));
    files.put(to.resolve("figures.txt"), FigureMetrics.text(figures));
    files.put(to.resolve("index.html"), Page.html(figures));
    for (var file : files.entrySet()) {
      replace(file.getKey(), file.getValue());
    }
    for (var file : ownFiles(products, lists, to.resolve("notices"))) {
      if (!files.containsKey(file)) {
        Files.deleteIfExists(file);
      }
    }
  }

  /**
   * Finds the lists of fields and the notices that a collector has written. A vendor may write
   * notices in the same format, so a notice also needs the name of a product that the collector
   * knows, or for which it has written a list.
   */
  private static List<Path> ownFiles(Products products, Path lists, Path notices)
      throws IOException {
    var ids = new TreeSet<String>();
    products.withUnchosen().all().forEach(product -> ids.add(product.id()));
    var own = new ArrayList<Path>();
    try (var pages = Files.newDirectoryStream(lists, "*.html")) {
      for (var page : pages) {
        if (matches(page, OWN_LIST)) {
          own.add(page);
          ids.add(String.valueOf(page.getFileName()).replaceFirst("\\.html$", ""));
        }
      }
    }
    for (var id : ids) {
      if (matches(notices.resolve(id + ".json"), OWN_NOTICE)) {
        own.add(notices.resolve(id + ".json"));
      }
    }
    return own;
  }

  private static boolean matches(Path file, Pattern content) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && content.matcher(Files.readString(file, ISO_8859_1)).find();
  }

  private static void replace(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    var incomplete = Path.of(file + ".new");
    Files.writeString(incomplete, text);
    Files.move(
        incomplete, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
