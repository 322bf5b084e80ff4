package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.profile.NearestKey;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the values of an enum or a boolean, so that {@code check} can find comparisons that are
 * always false.
 */
public final class ListedValues {

  private final ClassFiles classes;

  public ListedValues(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * Returns the texts of all values of an enum or a boolean, or an empty list for any other type.
   */
  public List<String> of(JavaType type) {
    return ValueTypes.isFlag(type) ? List.of("true", "false") : constants(type);
  }

  public List<String> constants(JavaType type) {
    return classes.find(type.name()).map(ClassShape::constants).orElse(List.of());
  }

  /**
   * Returns why no value of these types can equal the literal, as for a misspelled enum constant;
   * null if one may.
   */
  public @Nullable String whyNever(Set<JavaType> types, Object literal) {
    var text = String.valueOf(literal);
    @Nullable String why = null;
    for (var type : types) {
      if (type.isMany()) {
        why = "these are several values; use 'a' in b to look at each";
        continue;
      }
      var listed = of(type);
      if (listed.isEmpty() || listed.contains(text)) {
        return null;
      }
      why = type + " has no " + text + NearestKey.hint(text, listed);
    }
    return why;
  }
}
