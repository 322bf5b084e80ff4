package dev.usagetelemetry.collector.schema;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import java.io.IOException;
import java.nio.file.Path;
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
 * The products whose messages the collector accepts: the built-in ones and those that the user
 * adds.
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

  /** The built-in products, and those in these files, which are named {@code ID.json}. */
  public static Products with(BuiltIns builtIns, List<Path> files) throws IOException {
    return withNamed(builtIns, files.stream().map(NamedSchema::of).toList());
  }

  /**
   * The built-in products, and those of these schemas. Those of one product add up, and together
   * they replace a built-in schema of that name.
   *
   * @throws IllegalArgumentException if a file is not a schema; names the file
   */
  public static Products withNamed(BuiltIns builtIns, List<NamedSchema> schemas)
      throws IOException {
    return withNamed(builtIns, schemas, List.of(), Map.of());
  }

  /**
   * The same, with the releases that a collector was given before.
   *
   * @param kept the oldest first. They add releases to a product, but no product
   * @param deleted by the id of their product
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

  /** A product that is not among these, from the text of its schema. */
  public static Product read(String id, String schema) {
    return new ProductReader(id, DeletedFields.NONE).add(schema).product();
  }

  /** The one with this id. */
  public Optional<Product> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /**
   * The one that somebody has typed, by its id or its name: {@code kafka}, {@code Apache Kafka}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Product named(String typed) {
    var wanted = letters(typed);
    return byId.values().stream()
        .filter(each -> letters(each.id()).equals(wanted) || letters(each.name()).equals(wanted))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no product %s, only %s"
                        .formatted(typed, String.join(", ", byId.keySet()))));
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]|^apache\\b", "");
  }

  /** Those that somebody has typed, as for {@link #named}. */
  public Products only(List<String> typed) {
    var chosen = new TreeMap<String, Product>();
    typed.stream().map(this::named).forEach(product -> chosen.put(product.id(), product));
    return new Products(chosen, known, builtIns, deleted);
  }

  /** These, and those that {@link #only} has left out. */
  public Products withUnchosen() {
    return new Products(known, known, builtIns, deleted);
  }

  /** The names, by id, of the built-in profiles that report only inside another product. */
  public Map<String, String> components() {
    return builtIns.components();
  }

  /** The built-in profiles, by id. */
  public Map<String, BuiltInProfile> profiles() {
    return builtIns.profiles();
  }

  /**
   * The id for a key below {@code components}: {@code springBoot} is {@code spring-boot}, and so is
   * {@code springBootCopy2}.
   */
  public static String idOfComponent(String key) {
    return COPY.matcher(key).replaceFirst("").replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
  }

  /** Whether a key below {@code components} is that of a further version of one. */
  public static boolean isCopy(String key) {
    return COPY.matcher(key).find();
  }

  /** The libraries of all products, also of those that were not chosen. */
  public List<Library> libraries() {
    return known.values().stream().flatMap(product -> product.libraries().stream()).toList();
  }

  /**
   * Returns the libraries that a component would report as a server of its own, but does not report
   * inside {@code product}, such as the Log4j of a Spring Boot war in Tomcat. A library that the
   * outer product reports under the same name is not among them.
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

  /** Whether only a schema of the user has this product. */
  public boolean isAdded(String id) {
    return known.containsKey(id) && !builtIns.schemas().containsKey(id);
  }

  /** Whether a built-in profile or a schema has this id. */
  public boolean knows(String id) {
    return known.containsKey(id) || components().containsKey(id);
  }

  /** The name of a product, a component or a library; its id if it is not known. */
  public String nameOf(String id) {
    return Optional.ofNullable(known.get(id))
        .map(Product::name)
        .or(() -> Optional.ofNullable(components().get(id)))
        .or(
            () ->
                libraries().stream()
                    .filter(each -> each.id().equals(id))
                    .map(Library::name)
                    .findAny())
        .orElse(id);
  }

  /** The fields that servers of a product may still send, but that its schemas have lost. */
  public DeletedFields deletedFields(String id) {
    return deleted.getOrDefault(id, DeletedFields.NONE);
  }

  /** All of them, by id. */
  public Collection<Product> all() {
    return byId.values();
  }
}
