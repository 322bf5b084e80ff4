package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the page, the figures and the lists of collected fields as static files for any web
 * server.
 */
public final class Publication {

  private Publication() {}

  /**
   * Writes the page, its figures, the lists of collected fields and the notices into a folder. Each
   * file is replaced atomically, so that no reader gets half of it. Lists and notices that an
   * earlier run wrote and this run does not are removed, unless somebody has changed them.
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
    Files.createDirectories(to.resolve("what-we-collect"));
    var earlier = OwnFiles.in(to);
    var files = new LinkedHashMap<String, String>();
    for (var product : products.all()) {
      var id = product.id();
      if (linked.contains(id)
          || figures.products().stream().anyMatch(each -> each.id().equals(id))) {
        files.put("what-we-collect/" + id + ".html", DictionaryPage.html(product, withServices));
      }
    }
    notices.forEach((id, text) -> files.put("notices/" + id + ".json", text));
    var record = OwnFiles.record(files);
    files.put("figures.json", Page.json(figures));
    files.put("figures.txt", FigureMetrics.text(figures));
    files.put("index.html", Page.html(figures));
    for (var file : files.entrySet()) {
      replace(to.resolve(file.getKey()), file.getValue());
    }
    for (var name : earlier) {
      if (!files.containsKey(name)) {
        Files.deleteIfExists(to.resolve(name));
      }
    }
    replace(to.resolve(OwnFiles.RECORD), record);
  }

  private static void replace(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    var incomplete = Path.of(file + ".new");
    Files.writeString(incomplete, text);
    Files.move(
        incomplete, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
