package dev.usagetelemetry.cli.classfile;

import java.util.List;

/**
 * A Java type as a class file declares it, or a pseudo-type.
 *
 * @param name a binary class name, a primitive, {@code []} for an array, {@code [*]} for several
 *     values at once, or {@code ?} for an unknown type
 * @param arguments the type arguments, or the element type of {@code []} or {@code [*]}
 */
public record JavaType(String name, List<JavaType> arguments) {

  public static final JavaType UNKNOWN = new JavaType("?", List.of());
  public static final JavaType BOOLEAN = new JavaType("boolean", List.of());
  public static final JavaType NUMBER = new JavaType("long", List.of());
  public static final JavaType STRING = new JavaType("java.lang.String", List.of());

  /**
   * A pseudo-type for a value that was derived from a text of the server or from an environment
   * variable. It must not be sent, because it could reveal that text.
   */
  public static final JavaType MADE_OF_TEXT = new JavaType("a value made from text", List.of());

  public static JavaType of(String className) {
    return new JavaType(className, List.of());
  }

  /**
   * Returns the pseudo-type for several values of a type, which the step {@code [*]} (all elements)
   * produces in an expression. It is never nested.
   */
  public static JavaType many(JavaType each) {
    return each.isMany() ? each : new JavaType("[*]", List.of(each));
  }

  /**
   * Returns the element type if this is the pseudo-type {@code [*]} for several values, and
   * otherwise this type.
   */
  public JavaType each() {
    return isMany() ? lastArgument() : this;
  }

  public boolean isMany() {
    return name.equals("[*]");
  }

  public boolean isUnknown() {
    // Object counts as unknown, because it says nothing about the value's actual class.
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
   * Returns the last type argument, such as a list's element type or a map's value type, or {@link
   * #UNKNOWN} if there is none.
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
