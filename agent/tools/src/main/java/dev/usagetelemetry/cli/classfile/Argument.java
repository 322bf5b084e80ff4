package dev.usagetelemetry.cli.classfile;

import org.jspecify.annotations.Nullable;

/**
 * An argument of a call.
 *
 * @param literal as the profile writes it; null for any other expression, whose value may be of a
 *     subclass
 */
public record Argument(JavaType type, @Nullable Object literal) {

  /** Whether {@code capture} can pass it as a parameter of this type. */
  boolean fits(JavaType parameter, ClassFiles classes) {
    if (literal == null || parameter.isUnknown()) {
      return true;
    } else if (literal instanceof String text) {
      return classes.isA("java.lang.String", parameter.name())
          || new ListedValues(classes).constants(parameter).contains(text);
    } else if (literal instanceof Boolean) {
      return ValueTypes.isFlag(parameter) || classes.isA("java.lang.Boolean", parameter.name());
    }
    return (ValueTypes.isNumber(parameter) && !parameter.name().startsWith("java.time."))
        || classes.isA("java.lang.Integer", parameter.name());
  }
}
