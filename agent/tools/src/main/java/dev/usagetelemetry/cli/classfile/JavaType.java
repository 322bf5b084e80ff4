package dev.usagetelemetry.cli.classfile;

import java.util.List;

/**
 * A Java type as a class file declares it, or one of a few pseudo-types.
 *
 * @param name a class's binary name or a primitive. It is {@code []} for an array, {@code [*]} for
 *     several values at once, and {@code ?} for an unknown type.
 * @param arguments the type arguments, or the element type of an array or of several values
 */
public record JavaType(String name, List<JavaType> arguments) {

  public static final JavaType UNKNOWN = new JavaType("?", List.of());
  public static final JavaType BOOLEAN = new JavaType("boolean", List.of());
  public static final JavaType NUMBER = new JavaType("long", List.of());
  public static final JavaType STRING = new JavaType("java.lang.String", List.of());

  /**
   * A pseudo-type for a number that was computed from a text, such as a string's length. Such a
   * number must not be sent.
   */
  public static final JavaType MADE_OF_TEXT = new JavaType("a value made from text", List.of());

  public static JavaType of(String className) {
    return new JavaType(className, List.of());
  }

  /**
   * Returns the type of several values at once, which the step {@code [*]} produces. A following
   * step applies to each of the values.
   */
  public static JavaType many(JavaType each) {
    return each.isMany() ? each : new JavaType("[*]", List.of(each));
  }

  /**
   * Returns the type of a single value if this type stands for several values, and otherwise this
   * type.
   */
  public JavaType each() {
    return isMany() ? lastArgument() : this;
  }

  public boolean isMany() {
    return name.equals("[*]");
  }

  public boolean isUnknown() {
    // Object counts as unknown, because the actual value is always of some other class.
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

  /**
   * Returns the last type argument, which is the element type of a list or the value type of a map.
   * It is unknown for a raw type.
   */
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
