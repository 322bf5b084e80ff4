package dev.usagetelemetry.collector.schema;

import java.nio.file.Path;
import java.util.Locale;

/**
 * A schema file with the id of its product, from {@code --schema ID.json} or {@code --schema
 * ID=FILE}.
 *
 * @param id the product's id, which is the last segment of the URL that its messages are sent to
 */
public record NamedSchema(String id, Path file) {

  private static final String ID = "[a-z0-9][a-z0-9-]{0,39}";

  /** The base name of {@code schema.json}, the guide's file name, which is not a product id. */
  private static final String UNNAMED = "schema";

  public static boolean isId(String text) {
    return text.matches(ID);
  }

  /**
   * Derives the product id from a file name such as {@code my-server.json}, and fails if it has
   * none.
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
