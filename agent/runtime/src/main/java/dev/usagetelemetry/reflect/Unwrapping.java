package dev.usagetelemetry.reflect;

import org.jspecify.annotations.Nullable;

/**
 * Takes a value out of nested wrappers, such as an Optional in a completed future, so that a
 * profile need not call {@code get()}. An empty wrapper yields null. The client proxy of a CDI bean
 * is a wrapper too.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class Unwrapping {

  /**
   * The limit on nested wrappers such as Optional, which ends the loop if a wrapper contains
   * itself.
   */
  private static final int MAX_DEPTH = 16;

  private static final WrapperTypes[] WRAPPERS = WrapperTypes.values();

  private Unwrapping() {}

  public static @Nullable Object unwrap(@Nullable Object value, Members members) {
    return unwrap(value, members, false);
  }

  /**
   * Unwraps nested wrappers such as Optional, but stops at any class that is not the JDK's, since a
   * server's own future may block.
   */
  public static @Nullable Object unwrapJdk(@Nullable Object value, Members members) {
    return unwrap(value, members, true);
  }

  /**
   * Returns the content of Guava's {@code Optional}, and any other value as it is. That class is
   * opened only where its value is used, since profiles also call its {@code isPresent()}.
   */
  public static @Nullable Object openGuava(@Nullable Object value, Members members) {
    return value != null && !isPlain(value) && isGuavaOptional(value)
        ? unwrap(members.call(value, "orNull"), members)
        : value;
  }

  /** Returns whether a value is Guava's {@code Optional}, also in a relocated copy of Guava. */
  public static boolean isGuavaOptional(Object value) {
    var superclass = value.getClass().getSuperclass();
    return superclass != null && isGuavaOptional(superclass.getName());
  }

  public static boolean isGuavaOptional(String className) {
    return className.endsWith(".common.base.Optional");
  }

  /**
   * Returns whether a value is a CDI client proxy of this type, and so its bean has the type too.
   */
  public static boolean isProxyOf(@Nullable Object value, String className, Members members) {
    return value != null
        && members.isWrapper(value.getClass())
        && ClientProxies.includes(value.getClass())
        && Types.isInstance(value, className);
  }

  /** Returns whether a value is of a common final class, which is quick to test in a long loop. */
  public static boolean isPlain(@Nullable Object value) {
    return value instanceof Boolean || value instanceof String || value instanceof Integer;
  }

  /** Returns whether the agent reads a value of this class as its content. */
  static boolean isWrapper(Class<?> type) {
    for (var box : WRAPPERS) {
      if (box.includes(type)) {
        return true;
      }
    }
    var name = type.getName();
    return name.equals("scala.Some") || name.equals("scala.None$") || ClientProxies.includes(type);
  }

  private static @Nullable Object unwrap(@Nullable Object value, Members members, boolean onlyJdk) {
    var inside = value;
    for (var depth = 0; depth < MAX_DEPTH; depth++) {
      if (onlyJdk && inside != null && !PureCalls.isJdk(inside.getClass())) {
        return inside;
      }
      var before = inside;
      inside = unwrapOnce(inside, members);
      if (inside == before) {
        return inside;
      }
    }
    throw new ReadingFailed("was a wrapper that contains itself");
  }

  private static @Nullable Object unwrapOnce(@Nullable Object value, Members members) {
    if (value == null || isPlain(value) || !members.isWrapper(value.getClass())) {
      return value;
    }
    for (var box : WRAPPERS) {
      if (box.includes(value.getClass())) {
        return box.unwrap(value);
      }
    }
    return switch (value.getClass().getName()) {
      case "scala.Some" -> members.call(value, "get");
      case "scala.None$" -> null;
      default -> members.typeArguments().behind(value, ClientProxies.beanOf(value));
    };
  }
}
