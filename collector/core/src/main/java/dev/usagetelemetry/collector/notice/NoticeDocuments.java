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
 * The notices of all products and components. They come from the catalog alone, so they tell
 * nothing about any stored message.
 */
public final class NoticeDocuments {

  /** Of no product. */
  public static final NoticeDocuments NONE = new NoticeDocuments();

  /** In bytes. The agent drops more than 256 KiB. */
  private static final int ROOM = 258_000;

  private static final int MOST_COMPONENTS = 30;

  /** Each is one JSON object. They are kept as text, since every answer is put together anew. */
  private final Map<String, String> byId = new HashMap<>();

  private final Map<String, String> profiles = new HashMap<>();
  private final Map<String, List<String>> libraries = new HashMap<>();
  private final Map<String, String> files = new TreeMap<>();

  /** For each product, the keys of the libraries that it does not report, by their component. */
  private final Map<String, Map<String, List<String>>> unreported = new HashMap<>();

  private NoticeDocuments() {}

  /**
   * Writes them.
   *
   * @param today releases of later days are not told yet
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

  /** Any framework or container may be in another one, or in a vendor's product. */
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

  /** For a backend that does not look at a message: by product, each with its usual components. */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /**
   * The notices of a product, of its libraries and of some components; empty if none of them has
   * any.
   *
   * @param components their ids
   */
  public Optional<String> about(String product, List<String> components) {
    var known =
        Stream.concat(libraries.getOrDefault(product, List.of()).stream(), components.stream())
            .filter(id -> byId.containsKey(id) && !id.equals(product))
            .distinct()
            .limit(MOST_COMPONENTS)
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
          answer.length() + text.length() <= ROOM
              ? text
              : named(profiles.getOrDefault(id, id)).put("incomplete", true).toString());
    }
    return Optional.of(answer + "\n");
  }

  /**
   * Returns the document of a component. It names each library of the component that the product
   * does not report, without advisories, so that the agent can say that they are not checked.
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

  /** Reopens a document, so that further documents can be added as its components. */
  private static StringJoiner withComponents(String document) {
    return new StringJoiner(
        ",", document.substring(0, document.length() - 1) + ",\"components\":[", "]}");
  }

  private static ObjectNode named(String profile) {
    return JsonNodeFactory.instance.objectNode().put("product", profile);
  }
}
