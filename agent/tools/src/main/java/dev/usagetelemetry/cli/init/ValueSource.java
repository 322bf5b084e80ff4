package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.List;
import java.util.SortedMap;

/**
 * An object from which the drafted profile may read values: the server, one of its configuration
 * objects, or one of its parts.
 *
 * @param path the expression that gives the object, such as {@code server.getConfig()}
 * @param name the name of the member that holds the object, or empty for the server
 * @param getters its methods without parameters and without side effects
 * @param fields the signature of each of its fields, by name
 */
record ValueSource(
    Kind kind,
    String path,
    String name,
    List<ClassShape.Method> getters,
    SortedMap<String, String> fields) {

  enum Kind {
    SERVER,
    /**
     * A configuration object, whose class has a name such as {@code ServerConfig}. Its getters
     * often lack the prefix {@code get}.
     */
    SETTINGS,
    /** Any other object of the product's own classes that the server refers to. */
    PART
  }

  /**
   * Returns the message key for a getter or field of this object. Unless the object is the server
   * or its configuration, its name is the prefix, as in {@code poolMaxSize}.
   */
  String nameFor(String member) {
    var own = ProfileNames.property(member);
    return kind == Kind.PART
        ? ProfileNames.key(name + Character.toUpperCase(own.charAt(0)) + own.substring(1))
        : own;
  }
}
