package dev.usagetelemetry.java8;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * On Java 8, every new thread inherits the thread locals of its creator, which also runs the host's
 * {@code childValue}. So the creator has none until this is closed.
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

  /** Hides those of the current thread. */
  public static InheritedLocals hide() throws ReflectiveOperationException {
    return new InheritedLocals();
  }

  @Override
  public void close() throws IllegalAccessException {
    field.set(Thread.currentThread(), hidden);
  }
}
