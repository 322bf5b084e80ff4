package dev.usagetelemetry.java8;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the agent asks about modules. Modules and layers are objects, since Java 8 has no types for
 * them.
 */
interface ModuleSystem {

  Object moduleOf(Class<?> type);

  /** Null for an unnamed module. */
  @Nullable String name(Object module);

  /** Null for an unnamed module. */
  @Nullable Object layerOf(Object module);

  Set<?> modules(Object layer);

  Set<String> packages(Object module);

  boolean isExported(Object module, String packageName);

  boolean isOpen(Object module, String packageName, Object to);

  /** Opens packages to the agent. */
  void open(Instrumentation instrumentation, Object module, Set<String> packages);

  /** A lookup with which to {@link #define} a class next to this one. */
  MethodHandles.Lookup lookupIn(Class<?> type, MethodHandles.Lookup caller)
      throws IllegalAccessException;

  Class<?> define(MethodHandles.Lookup lookup, byte[] classFile)
      throws ReflectiveOperationException;
}
