package dev.usagetelemetry.cli.classfile;

import java.util.List;

/**
 * A type as a class file declares it.
 *
 * @param name with dots and {@code $}; a primitive such as {@code int}; {@code []} for an array,
 *     whose only argument is its component; {@code [*]} for several values at once; {@code ?} if
 *     the class file does not tell
 * @param arguments of a generic type, empty for a raw one
 */
public record JavaType(String name, List<JavaType> arguments) {

  public static final JavaType UNKNOWN = new JavaType("?", List.of());
  public static final JavaType BOOLEAN = new JavaType("boolean", List.of());
  public static final JavaType NUMBER = new JavaType("long", List.of());
  public static final JavaType STRING = new JavaType("java.lang.String", List.of());

  /** Not a class, but a mark for a value that was made from a text. */
  public static final JavaType MADE_OF_TEXT = new JavaType("a value made from text", List.of());

  public static JavaType of(String className) {
    return new JavaType(className, List.of());
  }

  /** Several values at once, as {@code [*]} gives them; the next step applies to each. */
  public static JavaType many(JavaType each) {
    return each.isMany() ? each : new JavaType("[*]", List.of(each));
  }

  /** Each of several values; any other type is itself. */
  public JavaType each() {
    return isMany() ? lastArgument() : this;
  }

  public boolean isMany() {
    return name.equals("[*]");
  }

  public boolean isUnknown() {
    // A value declared as an Object is of another type when it is read.
    return name.equals("?") || name.equals("java.lang.Object");
  }

  public boolean isArray() {
    return name.equals("[]");
  }

  public boolean isPrimitive() {
    return switch (name) {
      case "boolean", "byte", "char", "short", "int", "long", "float", "double", "void" -> true;
      default -> false;
    };
  }

  /** The last type argument: the elements of a list, or the values of a map. */
  public JavaType lastArgument() {
    return arguments.isEmpty() ? UNKNOWN : arguments.get(arguments.size() - 1);
  }

  @Override
  public String toString() {
    if (isArray()) {
      return lastArgument() + "[]";
    } else if (isMany()) {
      return "several " + lastArgument();
    }
    return arguments.isEmpty()
        ? name
        : name + "<" + String.join(", ", arguments.stream().map(JavaType::toString).toList()) + ">";
  }
}
