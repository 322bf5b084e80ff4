package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.List;
import java.util.SortedMap;

/**
 * An object from which the drafted profile may read values, such as the server or its
 * configuration.
 *
 * @param path the expression that gives the object, such as {@code server.getConfig()}
 * @param name the field or property that holds the object, or empty for the server
 * @param getters its methods without parameters and without side effects
 * @param fields the signature of each instance field, by name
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
    /**
     * An object of one of the product's classes that the server refers to, and that is not
     * configuration.
     */
    PART
  }

  /**
   * Returns the message key for a getter or field of this object. For the kind {@code PART}, the
   * object's name is a prefix, as in {@code poolMaxSize}.
   */
  String nameFor(String member) {
    var own = ProfileNames.property(member);
    return kind == Kind.PART
        ? ProfileNames.key(name + Character.toUpperCase(own.charAt(0)) + own.substring(1))
        : own;
  }
}
