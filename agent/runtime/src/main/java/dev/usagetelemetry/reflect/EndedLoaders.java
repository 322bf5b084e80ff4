package dev.usagetelemetry.reflect;

import static dev.usagetelemetry.reflect.Reflected.call;
import static dev.usagetelemetry.reflect.Reflected.field;
import static dev.usagetelemetry.reflect.Reflected.get;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the class loader of a war that Tomcat, Jetty or WildFly has ended. The agent asks such
 * a loader for no class and no file: Tomcat's logs a stack trace, and Jetty's finds nothing.
 *
 * <p>A loader that is merely closed has not ended, since a launcher may close it and serve on.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class EndedLoaders {

  private EndedLoaders() {}

  /** Returns whether a container has ended this loader or one of its parents. */
  public static boolean includes(@Nullable ClassLoader loader) {
    try {
      return loader != null && (hasEnded(loader) || includes(loader.getParent()));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError noEvidence) {
      return false;
    }
  }

  /** Returns the objects whose class is not from such a loader. */
  public static ManyValues without(ManyValues objects) {
    var haveEnded = new IdentityHashMap<@Nullable ClassLoader, Boolean>();
    var others = new ArrayList<>(objects.items());
    others.removeIf(object ->
        haveEnded.computeIfAbsent(object.getClass().getClassLoader(), EndedLoaders::includes));
    return new ManyValues(others);
  }

  private static boolean hasEnded(ClassLoader loader) throws ReflectiveOperationException {
    for (Class<?> type = loader.getClass(); type != null; type = type.getSuperclass()) {
      var name = type.getName();
      if (name.equals("org.apache.catalina.loader.WebappClassLoaderBase")) {
        var state = ((Enum<?>) get(loader, "getState")).name();
        // After an unchecked exception in a start, Tomcat fails the context but stops nothing.
        return state.startsWith("STOP")
            || state.startsWith("DESTROY")
            || get(get(field(loader, "resources"), "getContext"), "getStateName").equals("FAILED");
      } else if (name.startsWith("org.eclipse.jetty.") && name.endsWith(".WebAppClassLoader")) {
        // A context drops its loader when it stops, and creates another when it starts again.
        var inUse = (ClassLoader) call(get(loader, "getContext"), "getClassLoader");
        while (inUse != null && inUse != loader) {
          inUse = inUse.getParent();
        }
        return inUse == null;
      } else if (name.equals("org.jboss.modules.ModuleClassLoader")) {
        // WildFly takes a removed war out of this map, where the next war may get its name.
        var module = field(loader, "module");
        var modules = (Map<?, ?>) field(field(module, "moduleLoader"), "moduleMap");
        var entry = modules.get(field(module, "name"));
        return entry == null || field(entry, "module") != module;
      }
    }
    return false;
  }
}
