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

    /** Whether a type is unknown, also as that of several values, so that the check ends here. */
    public boolean isOpen() {
      return types.stream().anyMatch(type -> type.each().isUnknown());
    }

    Types and(Types others) {
      var all = new LinkedHashSet<>(types);
      all.addAll(others.types);
      return new Types(all);
    }
  }

  /**
   * It leads nowhere. Equal values are the same cause, so {@code check} reports them once. A step
   * is a part of an expression, as a profile writes it.
   */
  sealed interface Missing extends ResolvedType {

    /** The cause in words. */
    String why();

    /** There are no alternatives. */
    record Nothing() implements Missing {
      @Override
      public String why() {
        return "nothing";
      }
    }

    /** No hook that means "started" exists. */
    record NoStart() implements Missing {
      @Override
      public String why() {
        return "no hook sees the server start";
      }
    }

    /** No hook of a capture exists. */
    record NoCapture(String slot) implements Missing {
      @Override
      public String why() {
        return "nothing is captured as " + slot;
      }
    }

    /** A capture takes {@code this} from a static method. */
    record StaticCapture(String slot, String className, String method) implements Missing {
      @Override
      public String why() {
        return "%s is always empty: %s.%s is static, so take return or an argument"
            .formatted(slot, className, method);
      }
    }

    /** A class that the expression starts from. */
    record NoClass(String name) implements Missing {
      @Override
      public String why() {
        return "class " + name + " does not exist";
      }
    }

    /** A class that a value is tested for; the suggestion may be empty. */
    record NoTestedClass(String name, String suggestion) implements Missing {
      @Override
      public String why() {
        return "there is no class " + name + suggestion;
      }
    }

    /** A resource. */
    record NoFile(String path) implements Missing {
      @Override
      public String why() {
        return "there is no file " + path;
      }
    }

    /** A key of a resource. */
    record NoProperty(String path, String key) implements Missing {
      @Override
      public String why() {
        return path + " has no " + key;
      }
    }

    /** A key of the manifest beside a class. */
    record NoManifestEntry(JavaType owner, String key) implements Missing {
      @Override
      public String why() {
        return "the manifest of the jar with %s has no %s".formatted(owner, key);
      }
    }

    /** A field or a method; the owner is shown with its similar members. */
    record NoMember(String step, String owner) implements Missing {
      @Override
      public String why() {
        return step + ": not in " + owner;
      }
    }

    /** A step cannot use the type that it gets. */
    record WrongType(String step, JavaType found, Needed needed) implements Missing {
      @Override
      public String why() {
        return step
            + ": "
            + found
            + switch (needed) {
              case NUMBER -> " is not a number";
              case FLAG -> " is neither true nor false";
              case CONTAINER -> " is not a container";
              case KEYS -> " has no keys";
            };
      }
    }

    /** What a step works on. */
    enum Needed {
      NUMBER,
      FLAG,
      CONTAINER,
      KEYS
    }
  }
}
