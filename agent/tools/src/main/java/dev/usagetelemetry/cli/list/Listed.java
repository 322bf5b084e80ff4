package dev.usagetelemetry.cli.list;

import java.util.List;
import java.util.stream.Stream;

/**
 * A class or a method that gets a token.
 *
 * @param name tells it from all others
 * @param words what its token is made of
 * @param keys what the profile has for it: the class's name, or the places of hooks
 */
record Listed(String name, String words, List<String> keys, boolean isDeprecated) {

  /** The same entry in two versions. */
  Listed with(Listed other) {
    var all = Stream.concat(keys.stream(), other.keys.stream()).distinct().toList();
    return new Listed(name, words, all, isDeprecated || other.isDeprecated);
  }

  static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
