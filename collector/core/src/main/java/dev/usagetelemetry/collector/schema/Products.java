package dev.usagetelemetry.collector.schema;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The products whose messages the collector accepts: the built-in products, and products whose
 * schemas the user adds.
 */
public final class Products {

  private static final Pattern COPY = Pattern.compile("(?<=.)Copy[0-9]$");

  private final Map<String, Product> byId;
  private final Map<String, Product> known;
  private final BuiltIns builtIns;
  private final Map<String, DeletedFields> deleted;

  private Products(
      Map<String, Product> byId,
      Map<String, Product> known,
      BuiltIns builtIns,
      Map<String, DeletedFields> deleted) {
    this.byId = byId;
    this.known = known;
    this.builtIns = builtIns;
    this.deleted = deleted;
  }

  /**
   * Returns the built-in products plus the products of these schemas. Several schemas for one
   * product are combined, and replace a built-in schema with the same id.
   */
  public static Products withNamed(BuiltIns builtIns, List<NamedSchema> schemas)
      throws IOException {
    return withNamed(builtIns, schemas, List.of(), Map.of());
  }

  /**
   * Returns the built-in products plus the products of these schemas.
   *
   * @param kept the data folder's copies of schemas, oldest first. They add releases, but never a
   *     product
   * @param deleted the deleted fields, by product id
   */
  public static Products withNamed(
      BuiltIns builtIns,
      List<NamedSchema> schemas,
      List<NamedSchema> kept,
      Map<String, DeletedFields> deleted)
      throws IOException {
    var given = schemas.stream().collect(groupingBy(NamedSchema::id));
    var earlier = kept.stream().collect(groupingBy(NamedSchema::id));
    var ids = new TreeSet<>(given.keySet());
    ids.addAll(builtIns.schemas().keySet());
    var products = new TreeMap<String, Product>();
    for (var id : ids) {
      var reader = new ProductReader(id, deleted.getOrDefault(id, DeletedFields.NONE));
      earlier.getOrDefault(id, List.of()).forEach(schema -> reader.addKept(schema.file()));
      for (var schema : given.getOrDefault(id, List.of())) {
        reader.add(schema.file());
      }
      if (!given.containsKey(id)) {
        reader.add(requireNonNull(builtIns.schemas().get(id)));
      }
      products.put(id, reader.product());
    }
    return new Products(new LinkedHashMap<>(products), products, builtIns, deleted);
  }

  public static Product read(String id, String schema) {
    return new ProductReader(id, DeletedFields.NONE).add(schema).product();
  }

  public Optional<Product> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /**
   * Finds a product by a typed id or display name, such as {@code Apache Kafka}, and fails if none
   * matches.
   */
  public Product named(String typed) {
    var wanted = letters(typed);
    return byId.values().stream()
        .filter(each -> letters(each.id()).equals(wanted) || letters(each.name()).equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no product %s, only %s"
                    .formatted(typed, String.join(", ", byId.keySet()))));
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]|^apache\\b", "");
  }

  public Products only(List<String> typed) {
    var chosen = new TreeMap<String, Product>();
    typed.stream().map(this::named).forEach(product -> chosen.put(product.id(), product));
    return new Products(chosen, known, builtIns, deleted);
  }

  /** Returns all known products, including those that {@link #only} has filtered out. */
  public Products withUnchosen() {
    return new Products(known, known, builtIns, deleted);
  }

  /**
   * Returns the display names, by id, of the built-in software that reports only as part of another
   * product.
   */
  public Map<String, String> components() {
    return builtIns.components();
  }

  public Map<String, BuiltInProfile> profiles() {
    return builtIns.profiles();
  }

  /**
   * Converts a key in a message's {@code components} to a product id: both {@code springBoot} and
   * {@code springBootCopy2} become {@code spring-boot}.
   */
  public static String idOfComponent(String key) {
    return COPY.matcher(key).replaceFirst("").replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
  }

  /**
   * Returns whether a key in {@code components}, such as {@code springBootCopy2}, reports an
   * additional version of the same component.
   */
  public static boolean isAdditionalVersion(String key) {
    return COPY.matcher(key).find();
  }

  /**
   * Returns the libraries of all products, including products that {@link #only} has filtered out.
   */
  public List<Library> libraries() {
    return known.values().stream().flatMap(product -> product.libraries().stream()).toList();
  }

  /**
   * Returns the libraries that a component reports as a standalone server, but whose versions are
   * missing inside {@code product}, such as the Log4j of a Spring Boot war in Tomcat.
   */
  public List<Library> unreportedLibraries(String component, String product) {
    var reported = component.equals(product) ? List.<Library>of() : librariesOf(product);
    return librariesOf(component).stream()
        .filter(library -> reported.stream().noneMatch(own -> own.name().equals(library.name())))
        .toList();
  }

  private List<Library> librariesOf(String id) {
    var product = known.get(id);
    return product == null ? List.of() : product.libraries();
  }

  /** Returns whether the user added this product with a schema, and it is not built in. */
  public boolean isAdded(String id) {
    return known.containsKey(id) && !builtIns.schemas().containsKey(id);
  }

  public boolean knows(String id) {
    return known.containsKey(id) || components().containsKey(id);
  }

  /**
   * Returns the display name of a product, a component or a library, or the id itself if it is
   * unknown.
   */
  public String nameOf(String id) {
    return Optional.ofNullable(known.get(id))
        .map(Product::name)
        .or(() -> Optional.ofNullable(components().get(id)))
        .or(() ->
            libraries().stream().filter(each -> each.id().equals(id)).map(Library::name).findAny())
        .orElse(id);
  }

  /** Returns a product's permanently deleted fields, which its servers may still send. */
  public DeletedFields deletedFields(String id) {
    return deleted.getOrDefault(id, DeletedFields.NONE);
  }

  /** Returns the accepted products, sorted by id. */
  public Collection<Product> all() {
    return byId.values();
  }
}
