package dev.usagetelemetry.java8;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The module operations that the agent needs, on any Java version. Modules and layers are plain
 * objects, since Java 8 has no types for them.
 */
interface ModuleSystem {

  Object moduleOf(Class<?> type);

  @Nullable String name(Object module);

  @Nullable Object layerOf(Object module);

  Set<?> modules(Object layer);

  Set<String> packages(Object module);

  boolean isExported(Object module, String packageName);

  boolean isOpen(Object module, String packageName, Object to);

  void open(Instrumentation instrumentation, Object module, Set<String> packages);

  MethodHandles.Lookup lookupIn(Class<?> type, MethodHandles.Lookup caller)
      throws IllegalAccessException;

  Class<?> define(MethodHandles.Lookup lookup, byte[] classFile)
      throws ReflectiveOperationException;

  boolean shouldBeInitialized(Class<?> type);
}
