package dev.usagetelemetry.java8;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Delegates to the real module API, on Java 9 to 16. Java 8 never loads this class. */
@AsWritten
final class RealModules implements ModuleSystem {

  @Override
  public Object moduleOf(Class<?> type) {
    return type.getModule();
  }

  @Override
  public @Nullable String name(Object module) {
    return ((Module) module).getName();
  }

  @Override
  public @Nullable Object layerOf(Object module) {
    return ((Module) module).getLayer();
  }

  @Override
  public Set<?> modules(Object layer) {
    return ((ModuleLayer) layer).modules();
  }

  @Override
  public Set<String> packages(Object module) {
    return ((Module) module).getPackages();
  }

  @Override
  public boolean isExported(Object module, String packageName) {
    return ((Module) module).isExported(packageName);
  }

  @Override
  public boolean isOpen(Object module, String packageName, Object to) {
    return ((Module) module).isOpen(packageName, (Module) to);
  }

  @Override
  public void open(Instrumentation instrumentation, Object module, Set<String> packages) {
    var opens = new HashMap<String, Set<Module>>();
    for (var name : packages) {
      opens.put(name, Set.of(RealModules.class.getModule()));
    }
    instrumentation.redefineModule((Module) module, Set.of(), Map.of(), opens, Set.of(), Map.of());
  }

  @Override
  public MethodHandles.Lookup lookupIn(Class<?> type, MethodHandles.Lookup caller)
      throws IllegalAccessException {
    return MethodHandles.privateLookupIn(type, caller);
  }

  @Override
  public Class<?> define(MethodHandles.Lookup lookup, byte[] classFile)
      throws IllegalAccessException {
    return lookup.defineClass(classFile);
  }

  @Override
  public boolean shouldBeInitialized(Class<?> type) {
    return Unsafe.getUnsafe().shouldBeInitialized(type);
  }
}
