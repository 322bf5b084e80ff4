package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A library whose version is in a message, and whose packages the profile names so that advisories
 * can be matched.
 *
 * @param key where the version is in a message, such as {@code configuration.springVersion} or
 *     {@code libraries.Log4j}
 * @param name the name for people, such as {@code Spring}
 * @param packages its package URLs
 */
public record Library(String key, String name, List<String> packages) {

  public static List<Library> in(Map<String, Profile.Entry> message) {
    var libraries = new ArrayList<Library>();
    Profile.fieldsOf(message).forEach((key, field) -> add(key, field, libraries));
    return libraries;
  }

  private static void add(String key, Field field, List<Library> to) {
    if (field.kind() instanceof FieldKind.Version version && !version.packages().isEmpty()) {
      to.add(new Library(key, nameOf(key), version.packages()));
    } else if (field.kind() instanceof FieldKind.Versions list) {
      list.packages().forEach((name, urls) -> to.add(new Library(key + "." + name, name, urls)));
    }
  }

  /**
   * Derives a library's name from its key: both {@code configuration.springVersion} and {@code
   * spring.version} become Spring.
   */
  private static String nameOf(String key) {
    var path = key.replaceFirst("(\\.v|V)ersion$", "");
    var word = path.substring(path.indexOf('.') + 1);
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }
}
