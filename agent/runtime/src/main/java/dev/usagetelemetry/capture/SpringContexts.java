package dev.usagetelemetry.capture;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** Leads from an application context of Spring to its configuration. */
public final class SpringContexts {

  private static final String CONTEXT =
      "org.springframework.context.ConfigurableApplicationContext";

  private SpringContexts() {}

  /**
   * The environment of a context, and any other object as it is.
   *
   * @return null for a context that has closed or failed: its server may have stopped its class
   *     loader, and logs an error for each class that is asked for
   */
  static @Nullable Object environmentOf(Object captured, Members members) {
    if (contextType(captured) == null) {
      return captured;
    }
    return hasEnded(captured) ? null : members.call(captured, "getEnvironment");
  }

  private static @Nullable Class<?> contextType(Object captured) {
    for (var type : Types.of(captured.getClass())) {
      if (type.getName().equals(CONTEXT)) {
        return type;
      }
    }
    return null;
  }

  /** Whether it is a context that has closed or failed. */
  static boolean hasEnded(Object captured) {
    var type = contextType(captured);
    return type != null && hasEnded(captured, type);
  }

  /** Whether an object is a context that has not closed or failed, as far as it tells. */
  static boolean isOpen(Object captured) {
    try {
      return contextType(captured) != null && !hasEnded(captured);
    } catch (ReadingFailed unknown) {
      return false;
    }
  }

  /** Not by reflection, which loads the types of all methods of a class. */
  private static boolean hasEnded(Object context, Class<?> type) {
    try {
      var lookup = MethodHandles.publicLookup();
      var isActive = lookup.findVirtual(type, "isActive", MethodType.methodType(boolean.class));
      var began = lookup.findVirtual(type, "getStartupDate", MethodType.methodType(long.class));
      // It is not active before its start either.
      return (long) began.invoke(context) != 0 && !(boolean) isActive.invoke(context);
    } catch (Throwable failure) {
      throw new ReadingFailed("threw " + failure.getClass().getName());
    }
  }
}
