package dev.usagetelemetry.cli.classfile;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Where an expression leads, as far as class files tell. */
public sealed interface ResolvedType {

  /** The types of both. Leaves out a missing one; if both are missing, the last reason counts. */
  default ResolvedType or(ResolvedType other) {
    if (this instanceof Types types && other instanceof Types more) {
      return types.and(more);
    }
    return other instanceof Types || this instanceof Missing ? other : this;
  }

  /** The same with another type in place of each. */
  default ResolvedType map(UnaryOperator<JavaType> other) {
    return this instanceof Types types
        ? new Types(types.stepped(type -> Set.of(other.apply(type))))
        : this;
  }

  /** It leads to one of these types; several if a capture has several places. */
  record Types(Set<JavaType> types) implements ResolvedType {
    public static Types of(JavaType type) {
      return new Types(Set.of(type));
    }

    /** The one that a message names. */
    public JavaType first() {
      return types.iterator().next();
    }

    /** Where a step leads from all of them; empty if it leads nowhere. */
    public Set<JavaType> stepped(Function<JavaType, Set<JavaType>> step) {
      var found = new LinkedHashSet<JavaType>();
      types.forEach(type -> found.addAll(step.apply(type)));
      return found;
    }

    /** Whether a type is unknown, so that the check ends here. */
    public boolean isOpen() {
      return types.stream().anyMatch(JavaType::isUnknown);
    }

    Types and(Types others) {
      var all = new LinkedHashSet<>(types);
      all.addAll(others.types);
      return new Types(all);
    }
  }

  /**
   * It leads nowhere.
   *
   * @param why which step is missing
   */
  record Missing(String why) implements ResolvedType {}
}
