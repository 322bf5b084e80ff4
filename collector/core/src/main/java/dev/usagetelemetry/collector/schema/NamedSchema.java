package dev.usagetelemetry.collector.schema;

import java.nio.file.Path;
import java.util.Locale;

/**
 * The schema of a product, in a file {@code ID.json} or given as {@code ID=FILE}.
 *
 * @param id of the product, the last part of the URL that its messages are sent to
 */
record NamedSchema(String id, Path file) {

  private static final String ID = "[a-z0-9][a-z0-9-]{0,39}";

  /** What the guide calls the file before somebody names it. */
  private static final String UNNAMED = "schema";

  /**
   * Reads the option.
   *
   * @throws IllegalArgumentException if it names no product
   */
  static NamedSchema of(Path given) {
    var text = given.toString();
    var equals = text.indexOf('=');
    if (equals > 0 && text.substring(0, equals).matches(ID)) {
      return new NamedSchema(text.substring(0, equals), Path.of(text.substring(equals + 1)));
    }
    var id =
        String.valueOf(given.getFileName())
            .toLowerCase(Locale.ROOT)
            .replaceFirst("(\\.schema)?\\.json$", "");
    if (!id.matches(ID) || id.equals(UNNAMED)) {
      throw new IllegalArgumentException(
          "%s does not name its product: rename it to my-server.json, or give my-server=%s"
              .formatted(given, given));
    }
    return new NamedSchema(id, given);
  }
}
