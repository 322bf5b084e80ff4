package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A version in a message for which the profile names packages, so that advisories apply to it as to
 * a component.
 *
 * @param key where the version is in a message: {@code configuration.springVersion} for a field,
 *     {@code libraries.Log4j} for a name in a list
 * @param name for people, such as {@code Spring} or {@code Log4j}
 * @param packages their URLs
 */
public record Library(String key, String name, List<String> packages) {

  /** The libraries among the entries of a message, in their order. */
  public static List<Library> in(Map<String, Profile.Entry> message) {
    var libraries = new ArrayList<Library>();
    message.forEach(
        (key, entry) -> {
          if (entry instanceof Profile.Section section) {
            section.fields().forEach((name, field) -> add(key + "." + name, field, libraries));
          } else {
            add(key, (Field) entry, libraries);
          }
        });
    return libraries;
  }

  private static void add(String key, Field field, List<Library> to) {
    if (field.kind() instanceof FieldKind.Version version && !version.packages().isEmpty()) {
      to.add(new Library(key, nameOf(key), version.packages()));
    } else if (field.kind() instanceof FieldKind.Versions list) {
      list.packages().forEach((name, urls) -> to.add(new Library(key + "." + name, name, urls)));
    }
  }

  /** Both {@code configuration.springVersion} and {@code spring.version} are Spring. */
  private static String nameOf(String key) {
    var path = key.replaceFirst("(\\.v|V)ersion$", "");
    var word = path.substring(path.indexOf('.') + 1);
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }
}
