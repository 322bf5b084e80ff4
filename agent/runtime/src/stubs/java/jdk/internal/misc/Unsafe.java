package jdk.internal.misc;

/**
 * Declares two methods of the JDK's internal class for the compiler, from which {@code --release}
 * hides that class. The build emits no class file for it, so the agent links to the JDK's own.
 */
public final class Unsafe {

  private Unsafe() {}

  public static native Unsafe getUnsafe();

  /** Returns true until the static initializer of a class has completed normally. */
  public native boolean shouldBeInitialized(Class<?> type);
}
