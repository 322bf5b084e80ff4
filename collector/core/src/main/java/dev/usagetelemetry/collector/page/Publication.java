package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/**
 * Writes the page, the figures and the lists of collected fields as static files for any web
 * server.
 */
public final class Publication {

  private Publication() {}

  /**
   * Writes the page, figures.json, figures.txt and the lists of collected fields into a folder.
   * Each file is replaced atomically, so that no reader gets half of it.
   */
  public static void write(Figures figures, Products products, Path to) throws IOException {
    var shown = figures.products().stream().map(each -> each.id()).toList();
    writeDictionaries(shown, products, figures.services() != null, to);
    replace(to.resolve("figures.json"), Page.json(figures));
    replace(to.resolve("figures.txt"), FigureMetrics.text(figures));
    replace(to.resolve("index.html"), Page.html(figures));
  }

  /** Writes the page "What we collect" for each known product among {@code ids}. */
  public static void writeDictionaries(
      List<String> ids, Products products, boolean withServices, Path to) throws IOException {
    var folder = Files.createDirectories(to.resolve("what-we-collect"));
    for (var id : ids) {
      var product = products.find(id);
      if (product.isPresent()) {
        replace(folder.resolve(id + ".html"), DictionaryPage.html(product.get(), withServices));
      }
    }
  }

  /**
   * Writes the files {@code notices/ID.json}, which a receiver can send to agents as its response.
   *
   * @param documents each file's content, by its product's id
   */
  public static void writeNotices(Map<String, String> documents, Path to) throws IOException {
    for (var each : documents.entrySet()) {
      var folder = Files.createDirectories(to.resolve("notices"));
      replace(folder.resolve(each.getKey() + ".json"), each.getValue());
    }
  }

  private static void replace(Path file, String text) throws IOException {
    var incomplete = Path.of(file + ".new");
    Files.writeString(incomplete, text);
    Files.move(
        incomplete, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
