package dev.usagetelemetry.java8;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Backports the module API with the rules of Java 17: reflection reaches the JDK's non-public
 * members only in packages that the agent has opened. Java 8 would allow everything, and Java 9 to
 * 15 would allow it and print a warning.
 *
 * <p>This class itself replaces the internal {@code Unsafe}, which saves each start a class.
 */
@Backport(of = Unsafe.class, as = Object.class)
public final class ModuleBackports {

  private static final ModuleSystem SYSTEM =
      Runtime.version().feature() == 8 ? new ImitatedModules() : new RealModules();

  private static final Set<String> OPENED = Collections.synchronizedSet(new HashSet<>());

  @Backport(of = InaccessibleObjectException.class, as = Closed.class)
  public static final class Closed extends RuntimeException {}

  private ModuleBackports() {}

  public static Object getUnsafe() {
    return SYSTEM;
  }

  public static boolean shouldBeInitialized(Object unsafe, Class<?> type) {
    return SYSTEM.shouldBeInitialized(type);
  }

  private static boolean isOfTheJdk(Object module) {
    var name = SYSTEM.name(module);
    return name != null && (name.startsWith("java.") || name.startsWith("jdk."));
  }

  @Backport(of = Class.class)
  public static final class OfClass {
    private OfClass() {}

    public static Object getModule(Class<?> type) {
      return SYSTEM.moduleOf(type);
    }

    public static String getPackageName(Class<?> type) {
      if (type.isArray()) {
        return getPackageName(type.getComponentType());
      }
      var name = type.getName();
      return type.isPrimitive()
          ? "java.lang"
          : name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
  }

  @Backport(of = Module.class, as = Object.class)
  public static final class OfModule {
    private OfModule() {}

    public static @Nullable String getName(Object module) {
      return SYSTEM.name(module);
    }

    public static boolean isNamed(Object module) {
      return getName(module) != null;
    }

    public static boolean isExported(Object module, String name) {
      return SYSTEM.isExported(module, name);
    }

    public static boolean isOpen(Object module, String name, Object to) {
      return isOfTheJdk(module) ? OPENED.contains(name) : SYSTEM.isOpen(module, name, to);
    }

    public static Set<String> getPackages(Object module) {
      return SYSTEM.packages(module);
    }

    public static @Nullable Object getLayer(Object module) {
      return SYSTEM.layerOf(module);
    }
  }

  @Backport(of = ModuleLayer.class, as = Object.class)
  public static final class OfModuleLayer {
    private OfModuleLayer() {}

    public static Object boot() {
      return Objects.requireNonNull(SYSTEM.layerOf(SYSTEM.moduleOf(Object.class)));
    }

    public static Set<?> modules(Object layer) {
      return SYSTEM.modules(layer);
    }

    public static Optional<?> findModule(Object layer, String name) {
      for (var module : modules(layer)) {
        if (name.equals(SYSTEM.name(module))) {
          return Optional.of(module);
        }
      }
      return Optional.empty();
    }
  }

  @Backport(of = Instrumentation.class)
  public static final class OfInstrumentation {
    private OfInstrumentation() {}

    /**
     * Opens the packages in {@code opens} to the agent, and ignores the other changes to the
     * module.
     */
    public static void redefineModule(
        Instrumentation instrumentation,
        Object module,
        Set<?> reads,
        Map<?, ?> exports,
        Map<String, ?> opens,
        Set<?> uses,
        Map<?, ?> provides) {
      SYSTEM.open(instrumentation, module, opens.keySet());
      OPENED.addAll(opens.keySet());
    }
  }

  @Backport(of = AccessibleObject.class)
  public static final class OfAccessibleObject {
    private OfAccessibleObject() {}

    public static boolean trySetAccessible(AccessibleObject member) {
      try {
        setAccessible(member, true);
        return true;
      } catch (Closed closed) {
        return false;
      }
    }

    @AsWritten
    public static void setAccessible(AccessibleObject member, boolean isAccessible) {
      if (isAccessible && !mayReach((Member) member)) {
        throw new Closed();
      }
      try {
        member.setAccessible(isAccessible);
      } catch (SecurityException forbidden) {
        throw forbidden;
      } catch (RuntimeException inClosedModule) {
        throw new Closed();
      }
    }

    private static boolean mayReach(Member member) {
      var type = member.getDeclaringClass();
      var module = SYSTEM.moduleOf(type);
      var name = OfClass.getPackageName(type);
      return !isOfTheJdk(module)
          || OPENED.contains(name)
          || (Modifier.isPublic(type.getModifiers() & member.getModifiers())
              && SYSTEM.isExported(module, name));
    }
  }

  @Backport(of = MethodHandles.class)
  public static final class OfMethodHandles {
    private OfMethodHandles() {}

    public static MethodHandles.Lookup privateLookupIn(Class<?> type, MethodHandles.Lookup caller)
        throws IllegalAccessException {
      return SYSTEM.lookupIn(type, caller);
    }

    /** Returns a dummy handle, which {@link JvmBackports.OfVarHandle} ignores. */
    public static Object arrayElementVarHandle(Class<?> arrayType) {
      return arrayType;
    }
  }

  @Backport(of = MethodHandles.Lookup.class)
  public static final class OfLookup {
    private OfLookup() {}

    public static Class<?> defineClass(MethodHandles.Lookup lookup, byte[] classFile)
        throws ReflectiveOperationException {
      return SYSTEM.define(lookup, classFile);
    }
  }
}
