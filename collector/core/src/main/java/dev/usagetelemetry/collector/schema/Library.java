package dev.usagetelemetry.collector.schema;

import java.util.List;
import java.util.Locale;

/**
 * A version field whose profile names its packages. It counts like a component.
 *
 * @param id its product's id and its name, such as {@code spring-boot:log4j}. Two vendors may use
 *     one name for different libraries
 * @param packages their URLs
 */
public record Library(String id, String name, SchemaField field, List<String> packages) {

  private static final String BETWEEN = ":";

  /**
   * {@code libraries.Log4j} is "Log4j". Both {@code configuration.springVersion} and {@code
   * spring.version} are "Spring".
   */
  static Library of(String product, SchemaField field, List<String> packages) {
    var path = String.join(".", field.sentAs()).replaceFirst("(?<=.)(\\.v|V)ersion$", "");
    var key = path.substring(path.lastIndexOf('.') + 1);
    var name = key.substring(0, 1).toUpperCase(Locale.ROOT) + key.substring(1);
    return new Library(product + BETWEEN + name.toLowerCase(Locale.ROOT), name, field, packages);
  }

  /** The id without its product, as lists of versions and the figures have it. Other ids stay. */
  public static String shortId(String id) {
    return id.substring(id.indexOf(BETWEEN) + 1);
  }

  /** The id of the product that names a library. The id of a product stays as it is. */
  public static String productOf(String id) {
    return id.split(BETWEEN, 2)[0];
  }

  /** Its name in the notices, which an agent knows from its profile. */
  public String key() {
    return String.join(".", field.sentAs());
  }
}
