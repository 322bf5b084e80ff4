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
    for (var type : Types.of(captured.getClass())) {
      if (type.getName().equals(CONTEXT)) {
        return hasEnded(captured, type) ? null : members.call(captured, "getEnvironment");
      }
    }
    return captured;
  }

  /** Whether an object is a context that has not closed or failed, as far as it tells. */
  public static boolean isOpen(Object captured) {
    try {
      return Types.of(captured.getClass()).stream()
          .anyMatch(type -> type.getName().equals(CONTEXT) && !hasEnded(captured, type));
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
