package dev.usagetelemetry.cli.classfile;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The result of resolving a profile's expression against class files: either the types that its
 * value can have, or the reason why it has no value.
 */
public sealed interface ResolvedType {

  /**
   * Combines two alternatives into the union of their types. A missing alternative is ignored. If
   * both are missing, the result is {@code other}.
   */
  default ResolvedType or(ResolvedType other) {
    if (this instanceof Types types && other instanceof Types more) {
      var all = new LinkedHashSet<>(types.types());
      all.addAll(more.types());
      return new Types(all);
    }
    return other instanceof Types || this instanceof Missing ? other : this;
  }

  default ResolvedType map(UnaryOperator<JavaType> other) {
    return this instanceof Types types
        ? new Types(types.stepped(type -> Set.of(other.apply(type))))
        : this;
  }

  /**
   * The possible types of an expression's value. There are several if, for example, the value is
   * captured from several methods.
   */
  record Types(Set<JavaType> types) implements ResolvedType {
    public static Types of(JavaType type) {
      return new Types(Set.of(type));
    }

    public JavaType first() {
      return types.iterator().next();
    }

    /**
     * Applies a step, such as reading a field, to each possible type, and returns the union of the
     * resulting types.
     */
    public Set<JavaType> stepped(Function<JavaType, Set<JavaType>> step) {
      var found = new LinkedHashSet<JavaType>();
      types.forEach(type -> found.addAll(step.apply(type)));
      return found;
    }

    /**
     * Returns whether one of the types is unknown, so that the following steps cannot be checked.
     */
    public boolean isOpen() {
      return types.stream().anyMatch(type -> type.each().isUnknown());
    }

    /**
     * Returns the type of a function that gives one result for each value, and so many for many.
     */
    public Types oneForEach(JavaType result) {
      return of(types.stream().anyMatch(JavaType::isMany) ? JavaType.many(result) : result);
    }
  }

  /**
   * The reason why an expression has no value in this version of the server. Equal instances are
   * the same cause, so {@code check} reports them once.
   */
  sealed interface Missing extends ResolvedType {

    String why();

    /**
     * The result if there is nothing to resolve, as for an empty list of alternatives or the
     * elements of a missing container.
     */
    record Nothing() implements Missing {
      @Override
      public String why() {
        return "nothing";
      }
    }

    /**
     * This version of the server has none of the methods that the profile hooks to detect its
     * start.
     */
    record NoStart() implements Missing {
      @Override
      public String why() {
        return "no hook sees the server start";
      }
    }

    /**
     * The hooks of the capture named {@code slot} get no object in this version of the server,
     * usually because their methods do not exist.
     */
    record NoCapture(String slot) implements Missing {
      @Override
      public String why() {
        return "nothing is captured as " + slot;
      }
    }

    /** A hook is meant to capture {@code this}, but its method is static, so there is no object. */
    record StaticCapture(String slot, String className, String method) implements Missing {
      @Override
      public String why() {
        return "%s is always empty: %s.%s is static, so take return or an argument"
            .formatted(slot, className, method);
      }
    }

    /** A class that a profile names in {@code static(...)} or {@code class(...)} does not exist. */
    record NoClass(String name) implements Missing {
      @Override
      public String why() {
        return "class " + name + " does not exist";
      }
    }

    /**
     * The class in a profile's type test ({@code value is CLASS}) does not exist.
     *
     * @param suggestion a "did you mean" hint, or an empty string
     */
    record NoTestedClass(String name, String suggestion) implements Missing {
      @Override
      public String why() {
        return "there is no class " + name + suggestion;
      }
    }

    /**
     * The properties file that a profile reads with {@code resource(...)} is not on the class path.
     */
    record NoFile(String path) implements Missing {
      @Override
      public String why() {
        return "there is no file " + path;
      }
    }

    /** The properties file that a profile reads with {@code resource(...)} lacks this key. */
    record NoProperty(String path, String key) implements Missing {
      @Override
      public String why() {
        return path + " has no " + key;
      }
    }

    /** The manifest of the jar that has the class {@code owner} lacks this key. */
    record NoManifestEntry(JavaType owner, String key) implements Missing {
      @Override
      public String why() {
        return "the manifest of the jar with %s has no %s".formatted(owner, key);
      }
    }

    /**
     * An expression names a field or a method that does not exist.
     *
     * @param owner where it was searched: a type's name, possibly with a hint, or "any class"
     */
    record NoMember(String step, String owner) implements Missing {
      @Override
      public String why() {
        return step + ": not in " + owner;
      }
    }

    /** A method exists, but an argument names no constant of the enum that it takes. */
    record NoConstant(String step, String reason) implements Missing {
      @Override
      public String why() {
        return step + ": " + reason;
      }
    }

    /** A step is applied to a value of the wrong type, such as {@code [*]} to a number. */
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
              case TEXT -> " has no text; compare a member, or its elements with 'a' in b";
              case ONE_CONTAINER ->
                  " may mean one of them, or one element of each; use first(...) or any(...)";
            };
      }
    }

    /**
     * The kind of value that an operation in a profile's expression needs, for the error about a
     * wrong type.
     */
    enum Needed {
      NUMBER,
      FLAG,
      CONTAINER,
      KEYS,
      TEXT,
      ONE_CONTAINER
    }
  }
}
