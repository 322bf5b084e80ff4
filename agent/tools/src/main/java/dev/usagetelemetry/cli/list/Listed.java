package dev.usagetelemetry.cli.list;

import java.util.List;
import java.util.stream.Stream;

/**
 * A class or a method in a list that is generated for a profile.
 *
 * @param name the unique full name
 * @param words the words from which its name in messages is made
 * @param keys the class's name, or the method's hooks
 */
record Listed(String name, String words, List<String> keys, boolean isDeprecated) {

  Listed with(Listed other) {
    var all = Stream.concat(keys.stream(), other.keys.stream()).distinct().toList();
    return new Listed(name, words, all, isDeprecated || other.isDeprecated);
  }

  static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
