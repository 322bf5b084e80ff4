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
 * The JSON notices (advisories, releases and ends of support) that agents get. They are built
 * without reading stored messages, so they reveal nothing about those messages.
 */
public final class NoticeDocuments {

  public static final NoticeDocuments NONE = new NoticeDocuments();

  /** The size limit for a response. The agent discards a response of more than 256 KiB. */
  private static final int MAX_BYTES = 258_000;

  private static final int MAX_COMPONENTS = 30;

  /**
   * The JSON notices of each product, component and library, by id. They are text, because a
   * response concatenates several.
   */
  private final Map<String, String> byId = new HashMap<>();

  private final Map<String, String> profiles = new HashMap<>();
  private final Map<String, List<String>> libraries = new HashMap<>();
  private final Map<String, String> files = new TreeMap<>();

  /**
   * The libraries whose versions go unreported when one product runs inside another, by the id of
   * the outer and then of the inner product.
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
   * Returns the ids of the components that a product may contain: its built-in list of parts, plus
   * all frameworks and containers if it is one itself or is not built in.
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
   * Returns the notices as static files by product id, for a web server that does not inspect
   * messages. Each file also covers the components that the product may contain.
   */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /**
   * Returns the JSON with the notices of a product and of up to 30 of its libraries and the given
   * components, or empty if none of them has notices.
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
   * Returns a component's JSON notices. They name the component's libraries that the outer product
   * does not report, so that the agent can call those unchecked.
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
   * Returns a joiner whose elements become a {@code components} array in the JSON object {@code
   * document}.
   */
  private static StringJoiner withComponents(String document) {
    return new StringJoiner(
        ",", document.substring(0, document.length() - 1) + ",\"components\":[", "]}");
  }

  private static ObjectNode named(String profile) {
    return JsonNodeFactory.instance.objectNode().put("product", profile);
  }
}
