package dev.usagetelemetry.collector.notice;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.schema.BuiltInProfile;
import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON notices (advisories, releases and ends of support) that agents get for each product and
 * component. They are built only from the {@link Catalog}, so they reveal nothing about stored
 * messages.
 */
public final class NoticeDocuments {

  public static final NoticeDocuments NONE = new NoticeDocuments();

  /** The size limit for a response. The agent discards a response of more than 256 KiB. */
  private static final int MAX_BYTES = 258_000;

  private static final int MAX_COMPONENTS = 30;

  /**
   * The notices of each product, component and library as a JSON object, by id. They are kept as
   * text, because each response is concatenated from several of them.
   */
  private final Map<String, String> byId = new HashMap<>();

  private final Map<String, String> profiles = new HashMap<>();
  private final Map<String, List<String>> libraries = new HashMap<>();
  private final Map<String, String> files = new TreeMap<>();

  /**
   * For each product and each component in it, the keys of the component's libraries whose versions
   * that product's messages lack.
   */
  private final Map<String, Map<String, List<String>>> unreported = new HashMap<>();

  private NoticeDocuments() {}

  /**
   * Builds the notices of all products.
   *
   * @param today releases dated after this day are not announced yet
   */
  public static NoticeDocuments of(
      Products products, Catalog catalog, LocalDate today, Consumer<String> warnings) {
    var documents = new NoticeDocuments();
    products.components().keySet().forEach(id -> documents.add(id, id, catalog, today, warnings));
    for (var library : products.libraries()) {
      documents.add(library.id(), library.key(), catalog, today, warnings);
    }
    for (var product : products.withUnchosen().all()) {
      documents.libraries.put(product.id(), product.libraries().stream().map(Library::id).toList());
      documents.unreported.put(product.id(), unreportedLibraries(product.id(), products));
      documents.add(product.id(), product.profile().orElse(product.id()), catalog, today, warnings);
    }
    if (!documents.byId.isEmpty()) {
      var builtIn = products.profiles();
      for (var product : products.all()) {
        documents
            .about(product.id(), usualComponents(product, builtIn))
            .ifPresent(text -> documents.files.put(product.id(), text));
      }
    }
    return documents;
  }

  private void add(
      String id, String profile, Catalog catalog, LocalDate today, Consumer<String> warnings) {
    var document = named(profile);
    NoticeWriter.write(id, catalog, today, document, warnings);
    profiles.put(id, profile);
    if (document.size() > 1) {
      byId.put(id, document.toString());
    }
  }

  private static Map<String, List<String>> unreportedLibraries(String product, Products products) {
    var keys = new HashMap<String, List<String>>();
    for (var component : products.withUnchosen().all()) {
      var libraries = products.unreportedLibraries(component.id(), product);
      if (!libraries.isEmpty()) {
        keys.put(component.id(), libraries.stream().map(Library::key).toList());
      }
    }
    return keys;
  }

  /**
   * Returns the ids of the components that a product may contain: those in its built-in
   * description, plus all frameworks and containers if the product is itself one of these or is not
   * built in.
   */
  private static List<String> usualComponents(
      Product product, Map<String, BuiltInProfile> builtIn) {
    var own = builtIn.get(product.profile().orElse(product.id()));
    var platforms =
        builtIn.entrySet().stream()
            .filter(each -> each.getValue().isPlatform() && (own == null || own.isPlatform()))
            .map(Map.Entry::getKey);
    return Stream.concat(platforms, own == null ? Stream.of() : own.parts().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the notices as static files by product id, each with the product's usual components.
   * They are for a web server that does not inspect the posted message.
   */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /**
   * Returns the JSON with the notices of a product, its libraries and the given components, or
   * empty if none of them has notices.
   *
   * @param components the ids of the components
   */
  public Optional<String> about(String product, List<String> components) {
    var known =
        Stream.concat(libraries.getOrDefault(product, List.of()).stream(), components.stream())
            .filter(id -> byId.containsKey(id) && !id.equals(product))
            .distinct()
            .limit(MAX_COMPONENTS)
            .toList();
    if (known.isEmpty()) {
      return Optional.ofNullable(byId.get(product)).map(text -> text + "\n");
    }
    var answer =
        withComponents(
            byId.getOrDefault(product, named(profiles.getOrDefault(product, product)).toString()));
    for (var id : known) {
      var text = ofComponent(id, product);
      answer.add(
          answer.length() + text.length() <= MAX_BYTES
              ? text
              : named(profiles.getOrDefault(id, id)).put("incomplete", true).toString());
    }
    return Optional.of(answer + "\n");
  }

  /**
   * Returns the JSON with a component's notices. It also names, without advisories, each library of
   * the component that the outer product does not report, so that the agent can say that those are
   * not checked.
   */
  private String ofComponent(String id, String product) {
    var text = requireNonNull(byId.get(id));
    var keys = unreported.getOrDefault(product, Map.of()).get(id);
    if (keys == null) {
      return text;
    }
    var nested = withComponents(text);
    keys.forEach(key -> nested.add(named(key).toString()));
    return nested.toString();
  }

  /**
   * Returns a joiner that appends a {@code components} array to the JSON object {@code document}.
   * Each text added to the joiner becomes an element of that array.
   */
  private static StringJoiner withComponents(String document) {
    return new StringJoiner(
        ",", document.substring(0, document.length() - 1) + ",\"components\":[", "]}");
  }

  private static ObjectNode named(String profile) {
    return JsonNodeFactory.instance.objectNode().put("product", profile);
  }
}
