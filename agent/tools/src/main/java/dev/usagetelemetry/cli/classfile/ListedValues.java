package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.profile.NearestKey;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the values of types that have only a few: enums and booleans. In the server's JVM, a
 * comparison with any other text is always false, without an error.
 */
public final class ListedValues {

  private final ClassFiles classes;

  public ListedValues(ClassFiles classes) {
    this.classes = classes;
  }

  /** In their order; empty for a type that may have any value. */
  public List<String> of(JavaType type) {
    return ValueTypes.isFlag(type) ? List.of("true", "false") : constants(type);
  }

  /** The constants of an enum; empty for any other type. */
  public List<String> constants(JavaType type) {
    return classes.find(type.name()).map(ClassShape::constants).orElse(List.of());
  }

  /** Why no value of these types ever equals a literal; null if one may. */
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
