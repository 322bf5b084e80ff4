package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Products;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Resolves the names that users and endoflife.date write in a version list to a product, a
 * component, a library or Java.
 */
final class Subjects {

  /**
   * A product, a component, a library, or Java.
   *
   * @param version a pattern that each of its versions matches
   */
  record Subject(String id, Pattern version) {

    boolean isJava() {
      return id.equals(ReleasedVersions.JAVA);
    }
  }

  private static final Pattern ANY_VERSION = Pattern.compile("^v?\\d+\\.\\d[\\w.+-]*$");
  private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
  private static final Pattern DECORATION = Pattern.compile("^(apache|eclipse)|framework$");

  /**
   * The names that mean Java, including the distributions on endoflife.date whose release cycles
   * are Java's feature releases.
   */
  private static final List<String> JAVAS =
      List.of(
          "java",
          "jdk",
          "openjdk",
          "temurin",
          "alibaba-dragonwell",
          "dragonwell",
          "amazon-corretto",
          "corretto",
          "azul-zulu",
          "zulu",
          "bellsoft-liberica",
          "liberica",
          "graalvm-ce",
          "ibm-semeru",
          "ibm-semeru-runtime",
          "semeru",
          "microsoft-build-of-openjdk",
          "openjdk-builds-from-oracle",
          "oracle-graalvm",
          "oracle-jdk",
          "redhat-build-of-openjdk",
          "sapmachine");

  private final Map<String, Subject> byName = new HashMap<>();

  /**
   * Indexes the names of all products, components, libraries and Java. If names clash, a product's
   * id wins.
   */
  Subjects(Products products) {
    var java = new Subject(ReleasedVersions.JAVA, ANY_VERSION);
    JAVAS.forEach(name -> byName.put(letters(name), java));
    for (var library : products.libraries()) {
      add(new Subject(Library.shortId(library.id()), ANY_VERSION), library.name());
    }
    products.components().forEach((id, name) -> add(new Subject(id, ANY_VERSION), name, id));
    var ids = new HashMap<String, Subject>();
    for (var product : products.all()) {
      var pattern = product.document().at("/properties/version/pattern").asString("");
      var subject = new Subject(product.id(), Pattern.compile(pattern));
      add(subject, product.name());
      ids.put(letters(product.id()), subject);
    }
    byName.putAll(ids);
  }

  private void add(Subject subject, String... names) {
    for (var name : names) {
      byName.put(letters(name), subject);
      byName.putIfAbsent(undecorated(name), subject);
    }
  }

  /**
   * Looks a name up, ignoring case, punctuation, a leading "Apache" or "Eclipse", and a trailing
   * "Framework".
   */
  Optional<Subject> named(String name) {
    return Optional.ofNullable(byName.getOrDefault(letters(name), byName.get(undecorated(name))));
  }

  private static String undecorated(String name) {
    return DECORATION.matcher(letters(name)).replaceAll("");
  }

  private static String letters(String name) {
    return NO_LETTER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }
}
