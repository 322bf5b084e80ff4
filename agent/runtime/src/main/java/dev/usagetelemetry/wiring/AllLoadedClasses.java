package dev.usagetelemetry.wiring;

import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.JvmClasses;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/**
 * Lists this JVM's loaded classes through {@link Instrumentation}. The null that an exiting JVM may
 * return becomes an empty array.
 */
public final class AllLoadedClasses implements JvmClasses {

  private final Instrumentation instrumentation;

  public AllLoadedClasses(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  @Override
  public Class<?>[] loaded() {
    return orNone(instrumentation.getAllLoadedClasses());
  }

  @Override
  public Class<?>[] initiatedBy(@Nullable ClassLoader loader) {
    return orNone(instrumentation.getInitiatedClasses(loader));
  }

  @Override
  public void open(Module module) {
    Modules.open(instrumentation, module);
  }

  @Override
  public void openPackageOf(Class<?> type) {
    Modules.open(instrumentation, type);
  }

  private static Class<?>[] orNone(Class<?> @Nullable [] classes) {
    return classes == null ? new Class<?>[0] : classes;
  }
}
