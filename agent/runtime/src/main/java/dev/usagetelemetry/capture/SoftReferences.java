package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.SoftReference;

/**
 * Creates soft references that the JVM clears only when it runs short of memory.
 *
 * <p>HotSpot also clears a soft reference that has not been used for some minutes. Reading it
 * regularly does not prevent that: a read counts as a use at the time of the last garbage
 * collection, so two collections in a row after a quiet hour clear it.
 */
final class SoftReferences {

  private SoftReferences() {}

  /**
   * Returns a soft reference whose last use lies in the far future, or an ordinary one if the JVM
   * does not allow that. Never call its {@code get}, which would set that time back.
   */
  static SoftReference<Object> withoutExpiry(Object referent, JvmClasses jvm) {
    var reference = new SoftReference<>(referent);
    try {
      // A debug build of HotSpot asserts that the time of the last use has passed.
      if (!System.getProperty("java.vm.version", "").contains("debug")
          && System.getProperty("jdk.debug", "release").equals("release")) {
        var lastUse = SoftReference.class.getDeclaredField("timestamp");
        jvm.openPackageOf(SoftReference.class);
        lastUse.setAccessible(true);
        lastUse.setLong(reference, Long.MAX_VALUE);
      }
    } catch (ReflectiveOperationException | RuntimeException anotherKindOfJvm) {
      // The reference may then be cleared early, and the log names the fields that are lost.
    }
    return reference;
  }
}
