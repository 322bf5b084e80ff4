package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.List;
import java.util.SortedMap;

/**
 * An object from which a first message may read values.
 *
 * @param path the expression that leads to it, such as {@code server.getConfig()}
 * @param name of the member that holds it; empty for the server
 * @param getters its methods without parameters that only read
 * @param fields the signatures of its fields, by their names
 */
record ValueSource(
    Kind kind,
    String path,
    String name,
    List<ClassShape.Method> getters,
    SortedMap<String, String> fields) {

  /** What the object is to the server. */
  enum Kind {
    SERVER,
    /** Its class has a name such as {@code ServerConfig}. Its getters often have no prefix. */
    SETTINGS,
    /** Any other object of the product's own classes. */
    PART
  }

  /** The name for one of its members in the message; that of a part begins with the part's. */
  String nameFor(String member) {
    var own = ProfileNames.property(member);
    return kind == Kind.PART
        ? ProfileNames.key(name + Character.toUpperCase(own.charAt(0)) + own.substring(1))
        : own;
  }
}
