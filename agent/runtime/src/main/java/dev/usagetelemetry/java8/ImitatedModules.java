package dev.usagetelemetry.java8;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Simulates modules on Java 8: the two modules that the agent looks up by name, {@code java.base}
 * for the rest of the JDK, and one unnamed module for everything else.
 */
final class ImitatedModules implements ModuleSystem {

  private enum Part {
    BASE("java.base", ""),
    LOGGING("java.logging", "java.util.logging"),
    MANAGEMENT("java.management", "java.lang.management com.sun.jmx.mbeanserver"),
    UNNAMED(null, "");

    private final @Nullable String moduleName;

    /** The module's packages that the agent looks into, separated by spaces. */
    private final String packages;

    Part(@Nullable String moduleName, String packages) {
      this.moduleName = moduleName;
      this.packages = packages;
    }
  }

  /**
   * The package prefixes that identify the JDK's own classes in the extension class loader, to
   * which an operator may have added other jars.
   */
  private static final List<String> JDK_PREFIXES = List.of("javax.", "jdk.", "sun.", "com.sun.");

  private static final List<String> EXPORTED =
      List.of("java.", "javax.", "org.", "com.sun.management", "com.sun.net.httpserver");

  private final Map<String, Part> byPackage = new HashMap<>();
  private volatile @Nullable Object unsafe;
  private volatile @Nullable Method shouldBeInitialized;

  ImitatedModules() {
    for (var part : List.of(Part.LOGGING, Part.MANAGEMENT)) {
      for (var name : packages(part)) {
        byPackage.put(name, part);
      }
    }
  }

  @Override
  public Object moduleOf(Class<?> type) {
    var loader = type.getClassLoader();
    if (loader == null) {
      return byPackage.getOrDefault(type.getPackageName(), Part.BASE);
    }
    var isExtension = loader.getClass().getName().equals("sun.misc.Launcher$ExtClassLoader");
    return isExtension && startsWithAny(type.getName(), JDK_PREFIXES) ? Part.BASE : Part.UNNAMED;
  }

  @Override
  public @Nullable String name(Object module) {
    return ((Part) module).moduleName;
  }

  @Override
  public @Nullable Object layerOf(Object module) {
    return module == Part.UNNAMED ? null : this;
  }

  @Override
  public Set<?> modules(Object layer) {
    return Set.of(Part.BASE, Part.LOGGING, Part.MANAGEMENT);
  }

  @Override
  public Set<String> packages(Object module) {
    return module == Part.BASE
        ? packagesOfTheJdk()
        : Set.of(((Part) module).packages.split(" ", -1));
  }

  /**
   * Lists the packages in the JDK's jars. The result is not cached, since only the profile reader
   * needs it, and only once.
   */
  private static Set<String> packagesOfTheJdk() {
    var packages = new HashSet<String>();
    for (var name : List.of("rt.jar", "jsse.jar", "jce.jar", "charsets.jar", "jfr.jar")) {
      try (var jar = new ZipFile(new File(System.getProperty("java.home"), "lib/" + name))) {
        for (var entry : Collections.list(jar.entries())) {
          var end = entry.getName().lastIndexOf('/');
          if (end > 0) {
            packages.add(entry.getName().substring(0, end).replace('/', '.'));
          }
        }
      } catch (IOException notInThisJdk) {
        // Skip a jar that this JDK lacks or cannot read. Other checks also keep profiles away from
        // the JDK's classes.
      }
    }
    return packages;
  }

  @Override
  public boolean isExported(Object module, String packageName) {
    return module == Part.UNNAMED
        || (startsWithAny(packageName, EXPORTED) && !packageName.contains(".internal"));
  }

  private static boolean startsWithAny(String name, List<String> prefixes) {
    for (var prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean isOpen(Object module, String packageName, Object to) {
    return true;
  }

  @Override
  public void open(Instrumentation instrumentation, Object module, Set<String> packages) {}

  @Override
  public MethodHandles.Lookup lookupIn(Class<?> type, MethodHandles.Lookup caller) {
    return caller.in(type);
  }

  /**
   * Defines a class through {@code Unsafe}. The only other way on Java 8 is a jar on the boot path,
   * which would have to be a file.
   */
  @Override
  public Class<?> define(MethodHandles.Lookup lookup, byte[] classFile)
      throws ReflectiveOperationException {
    var define =
        unsafe()
            .getClass()
            .getMethod(
                "defineClass",
                String.class,
                byte[].class,
                int.class,
                int.class,
                ClassLoader.class,
                ProtectionDomain.class);
    var loader = lookup.lookupClass().getClassLoader();
    return (Class<?>) define.invoke(unsafe(), null, classFile, 0, classFile.length, loader, null);
  }

  @Override
  public boolean shouldBeInitialized(Class<?> type) {
    try {
      var method = shouldBeInitialized;
      if (method == null) {
        method = unsafe().getClass().getMethod("shouldBeInitialized", Class.class);
        shouldBeInitialized = method;
      }
      return (boolean) method.invoke(unsafe(), type);
    } catch (ReflectiveOperationException otherJdk) {
      throw new LinkageError("shouldBeInitialized", otherJdk);
    }
  }

  @AsWritten
  private Object unsafe() throws ReflectiveOperationException {
    var known = unsafe;
    if (known == null) {
      var instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      known = instance.get(null);
      unsafe = known;
    }
    return known;
  }
}
