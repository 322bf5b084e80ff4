package dev.usagetelemetry.java8;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * Hides the current thread's inheritable thread locals until it is closed. On Java 8, creating a
 * thread would otherwise copy them and run the host application's {@code childValue}.
 */
public final class InheritedLocals implements AutoCloseable {

  private final Field field;
  private final @Nullable Object hidden;

  @AsWritten
  private InheritedLocals() throws ReflectiveOperationException {
    field = Thread.class.getDeclaredField("inheritableThreadLocals");
    field.setAccessible(true);
    hidden = field.get(Thread.currentThread());
    field.set(Thread.currentThread(), null);
  }

  public static InheritedLocals hide() throws ReflectiveOperationException {
    return new InheritedLocals();
  }

  @Override
  public void close() throws IllegalAccessException {
    field.set(Thread.currentThread(), hidden);
  }
}
