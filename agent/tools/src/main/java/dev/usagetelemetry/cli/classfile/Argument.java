package dev.usagetelemetry.cli.classfile;

import org.jspecify.annotations.Nullable;

/**
 * An argument of a method call in a profile.
 *
 * @param literal the argument's value if it is a literal, and null for any other expression
 */
public record Argument(JavaType type, @Nullable Object literal) {

  /**
   * Returns whether the agent could pass this argument for a parameter of this type. An argument
   * that is neither a literal nor a class always fits, because its class is known only at run time.
   */
  boolean fits(JavaType parameter, ClassFiles classes) {
    if (parameter.isUnknown()) {
      return true;
    } else if (literal == null) {
      return !type.name().equals("java.lang.Class") || classes.isA(type.name(), parameter.name());
    } else if (literal instanceof String text) {
      return classes.isA("java.lang.String", parameter.name())
          || new ListedValues(classes).constants(parameter).contains(text);
    } else if (literal instanceof Boolean) {
      return ValueTypes.isFlag(parameter) || classes.isA("java.lang.Boolean", parameter.name());
    }
    return (ValueTypes.isNumber(parameter) && !ValueTypes.isTime(parameter))
        || classes.isA("java.lang.Integer", parameter.name());
  }
}
