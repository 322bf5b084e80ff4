package dev.usagetelemetry.collector.schema;

import java.util.List;
import java.util.Locale;

/**
 * A library whose version a product reports in a field, and whose packages the schema names. It is
 * checked for advisories and support like a component.
 *
 * @param id the product's id and the library's name, such as {@code spring-boot:log4j}, because two
 *     vendors may use one name for different libraries
 * @param packages the library's package URLs (purls)
 */
public record Library(String id, String name, SchemaField field, List<String> packages) {

  private static final String SEPARATOR = ":";

  /**
   * Creates a library named after its field: {@code libraries.Log4j} gives "Log4j", and {@code
   * configuration.springVersion} or {@code spring.version} gives "Spring".
   */
  static Library of(String product, SchemaField field, List<String> packages) {
    var path = String.join(".", field.sentAs()).replaceFirst("(?<=.)(\\.v|V)ersion$", "");
    var key = path.substring(path.lastIndexOf('.') + 1);
    var name = key.substring(0, 1).toUpperCase(Locale.ROOT) + key.substring(1);
    return new Library(product + SEPARATOR + name.toLowerCase(Locale.ROOT), name, field, packages);
  }

  /**
   * Returns an id without its product prefix, if any: {@code spring-boot:log4j} becomes {@code
   * log4j}, as in version lists and the figures.
   */
  public static String shortId(String id) {
    return id.substring(id.indexOf(SEPARATOR) + 1);
  }

  /** Returns the product prefix of a library's id. A product's own id is returned unchanged. */
  public static String productOf(String id) {
    return id.split(SEPARATOR, 2)[0];
  }

  /**
   * Returns the dotted path of the library's version field, which is the name by which the agent
   * knows the library.
   */
  public String key() {
    return String.join(".", field.sentAs());
  }
}
