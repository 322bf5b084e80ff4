package dev.usagetelemetry.instrument;

import java.security.AccessController;
import java.security.PrivilegedAction;

/**
 * Runs code with the agent's own permissions: a SecurityManager checks all callers on the stack,
 * including the host's code. A future JDK without SecurityManager may not have an {@code
 * AccessController} either; the code then runs directly.
 */
public final class Privileged {

  private Privileged() {}

  /**
   * Returns whether there is a SecurityManager. Usually there is none, and callers can then avoid
   * loading a class for each privileged action.
   */
  public static boolean isNeeded() {
    try {
      return System.getSecurityManager() != null;
    } catch (NoSuchMethodError gone) {
      return false;
    }
  }

  public static void perform(Runnable action) {
    var unused =
        run(
            (PrivilegedAction<Boolean>)
                () -> {
                  action.run();
                  return true;
                });
  }

  public static <T> T run(PrivilegedAction<T> action) {
    try {
      return AccessController.doPrivileged(action);
    } catch (NoClassDefFoundError | NoSuchMethodError gone) {
      if (!String.valueOf(gone.getMessage()).contains("AccessController")) {
        throw gone;
      }
      return action.run();
    }
  }
}
