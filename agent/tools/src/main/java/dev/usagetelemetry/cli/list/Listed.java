package dev.usagetelemetry.cli.list;

import java.util.List;

/**
 * A class or a method that gets a token.
 *
 * @param name tells it from all others
 * @param words what its token is made of
 * @param keys what the profile has for it: the class's name, or the places of hooks
 */
record Listed(String name, String words, List<String> keys, boolean isDeprecated) {

  static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
