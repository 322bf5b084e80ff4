package dev.usagetelemetry.framework;

import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Types;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the environment (the configuration) of a Spring application context, and whether the
 * context is still open.
 */
public final class SpringContexts {

  private static final String CONTEXT =
      "org.springframework.context.ConfigurableApplicationContext";

  private SpringContexts() {}

  /**
   * Returns the environment of a Spring application context, and any other object as it is.
   *
   * @return null for a context that has closed or failed: its server may have stopped its class
   *     loader, and then logs an error for each class that is requested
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

  static boolean hasEnded(Object captured) {
    var type = contextType(captured);
    return type != null && hasEnded(captured, type);
  }

  /**
   * Returns whether an object is a Spring application context that has not closed or failed. False
   * if that cannot be read.
   */
  public static boolean isOpen(Object captured) {
    try {
      return contextType(captured) != null && !hasEnded(captured);
    } catch (ReadingFailed unknown) {
      return false;
    }
  }

  /**
   * Returns whether a Spring context has started and is no longer active. Uses method handles,
   * since reflection would load the types of all its methods.
   */
  private static boolean hasEnded(Object context, Class<?> type) {
    try {
      var lookup = MethodHandles.publicLookup();
      var isActive = lookup.findVirtual(type, "isActive", MethodType.methodType(boolean.class));
      var began = lookup.findVirtual(type, "getStartupDate", MethodType.methodType(long.class));
      // Check the startup date too, since a context is also inactive before it starts.
      return (long) began.invoke(context) != 0 && !(boolean) isActive.invoke(context);
    } catch (Throwable failure) {
      throw new ReadingFailed("threw " + failure.getClass().getName());
    }
  }
}
