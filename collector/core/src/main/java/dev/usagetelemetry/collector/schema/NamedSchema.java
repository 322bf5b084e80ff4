package dev.usagetelemetry.collector.schema;

import java.nio.file.Path;
import java.util.Locale;

/**
 * The schema of a product, in a file {@code ID.json} or given as {@code ID=FILE}.
 *
 * @param id of the product, the last part of the URL that its messages are sent to
 */
public record NamedSchema(String id, Path file) {

  private static final String ID = "[a-z0-9][a-z0-9-]{0,39}";

  /** What the guide calls the file before somebody names it. */
  private static final String UNNAMED = "schema";

  /** Whether a text can be the id of a product. */
  public static boolean isId(String text) {
    return text.matches(ID);
  }

  /**
   * The schema in a file that is named after its product.
   *
   * @throws IllegalArgumentException if it names no product
   */
  public static NamedSchema of(Path given) {
    var id =
        String.valueOf(given.getFileName())
            .toLowerCase(Locale.ROOT)
            .replaceFirst("(\\.schema)?\\.json$", "");
    if (!isId(id) || id.equals(UNNAMED)) {
      throw new IllegalArgumentException(
          "%s does not name its product: rename it to my-server.json, or give my-server=%s"
              .formatted(given, given));
    }
    return new NamedSchema(id, given);
  }
}
